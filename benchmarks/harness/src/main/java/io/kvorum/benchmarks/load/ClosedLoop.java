package io.kvorum.benchmarks.load;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** Keeps asynchronous clients busy: each sends its next request as soon as it has a response. */
public final class ClosedLoop {
    /** How a request ended. A disconnected client counts as one failure, and sends nothing more. */
    public enum Outcome {
        SUCCEEDED,
        FAILED,
        DISCONNECTED
    }

    /** A client with at most one request in flight. */
    public interface Client {
        void send(long number, Consumer<Outcome> done);
    }

    /** A client on a stream or connection of its own, which can be lost at any time. */
    public abstract static class Connection implements Client {
        private final AtomicReference<Consumer<Outcome>> waiting = new AtomicReference<>();
        private volatile boolean lost;

        protected abstract void write(long number);

        @Override
        public final void send(long number, Consumer<Outcome> done) {
            waiting.set(done);
            if (lost) {
                end(Outcome.DISCONNECTED);
            } else {
                write(number);
            }
        }

        /** Ends the request in flight, if there is one. */
        protected final void end(Outcome outcome) {
            if (outcome == Outcome.DISCONNECTED) {
                lost = true;
            }
            Optional.ofNullable(waiting.getAndSet(null)).ifPresent(done -> done.accept(outcome));
        }
    }

    private final Recording recording;
    private final LongPredicate continues;
    private final AtomicLong issued;
    private final CountDownLatch running;

    private ClosedLoop(int clients, Recording recording, LongPredicate continues) {
        this.recording = recording;
        this.continues = continues;
        this.issued = new AtomicLong(clients);
        this.running = new CountDownLatch(clients);
    }

    /** Tests the condition with the number of each request, from 0. A client's first request has the number of its position. */
    public static Measurement run(List<? extends Client> clients, Recording recording, LongPredicate continues)
            throws InterruptedException {
        ClosedLoop loop = new ClosedLoop(clients.size(), recording, continues);
        for (int i = 0; i < clients.size(); i++) {
            loop.send(clients.get(i), i);
        }
        loop.running.await();
        return recording.end(System.nanoTime());
    }

    private void send(Client client, long number) {
        if (!continues.test(number)) {
            running.countDown();
            return;
        }
        long sent = System.nanoTime();
        client.send(number, outcome -> {
            recording.ended(sent, outcome == Outcome.SUCCEEDED);
            if (outcome == Outcome.DISCONNECTED) {
                running.countDown();
            } else {
                send(client, issued.getAndIncrement());
            }
        });
    }
}
