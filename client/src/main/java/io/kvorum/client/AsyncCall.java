package io.kvorum.client;

import com.google.protobuf.Parser;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.client.background.Scheduler;
import io.kvorum.client.background.Stage;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Http2Stream;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Takes the steps of a {@link Call} as events arrive, so that it holds no thread while it waits for a response or backs off.
 *
 * <p>Two steps can block, on conditions that all calls share: choosing a member while none is ready, and sending to a member. Each runs in
 * a serial queue, one for choosing and one for each member, so a stalled member delays only the calls to it.
 */
final class AsyncCall<A> {
    private final CompletableFuture<A> result = new CompletableFuture<>();
    private final AtomicBoolean woken = new AtomicBoolean();
    private final Calls calls;
    private final Call call;
    private final Parser<A> parser;
    private final Scheduler scheduler;
    private final @Nullable Stage parent = Stage.current();
    private final AsyncBuffer buffer;
    private volatile boolean ended;

    // Guarded by this. While a step is running, only its thread uses the call.
    private long reserved;
    private boolean largeResponse;
    private int responseBytes;
    private @Nullable Deadline backoff = Deadline.PASSED;
    private @Nullable Future<?> queued;
    private @Nullable Thread running;
    private @Nullable Throwable stepFailure;
    private @Nullable ResponseWait wait;
    private @Nullable Http2Stream responding;
    private @Nullable Future<?> timer;

    AsyncCall(Calls calls, Call call, Parser<A> parser) {
        this.calls = calls;
        this.call = call;
        this.parser = parser;
        scheduler = calls.shared().scheduler();
        buffer = calls.asyncBuffer().atDepth(Stage.depthBelow(parent));
    }

    /** Blocks until the client's buffer has room for this many bytes, at most until the call's deadline. */
    CompletableFuture<A> start(long bytes, boolean large) {
        try {
            if (calls.isClosed()) {
                throw calls.closedFailure();
            }
            call.start();
            if (bytes > 0) {
                buffer.reserve(bytes, large, call.deadline, calls);
            }
            reserved = bytes;
            largeResponse = large;
        } catch (EtcdException failure) {
            call.report(failure);
            return CompletableFuture.failedFuture(failure);
        }
        // Covers cancel, orTimeout and any other completion from outside.
        result.whenComplete((response, failure) -> wake());
        proceed();
        return result;
    }

    /** Runs under a connection's lock, so it must not take this call's. */
    private void wake() {
        if (!ended && woken.compareAndSet(false, true)) {
            scheduler.deliver(() -> {
                woken.set(false);
                proceed();
            });
        }
    }

    private void proceed() {
        A response = null;
        Throwable failure = null;
        synchronized (this) {
            if (running != null && result.isDone()) {
                running.interrupt();
            }
            if (ended || running != null) {
                return;
            }
            try {
                response = advance();
                if (response == null) {
                    return;
                }
            } catch (Throwable thrown) {
                failure = thrown;
            }
            end();
        }
        scheduler.complete(parent, completion(response, failure));
    }

    private Runnable completion(@Nullable A response, @Nullable Throwable failure) {
        int size = responseBytes;
        return () -> {
            call.report(failure);
            var unused = failure == null ? result.complete(response) : result.completeExceptionally(failure);
            if (reserved > 0) {
                buffer.delivered(reserved, size);
            }
        };
    }

    /** Returns the response, or null after arranging for the next event. */
    private @Nullable A advance() throws Throwable {
        if (result.isDone()) {
            throw new CancellationException();
        }
        try {
            if (stepFailure != null) {
                throw stepFailure;
            }
            if (wait != null) {
                return receive(wait);
            }
        } catch (EtcdException failure) {
            closeResponse();
            long nanos = call.failed(failure);
            backoff = nanos == 0 ? Deadline.PASSED : Deadline.in(Duration.ofNanos(nanos));
        }
        if (calls.isClosed() || call.deadline.passed()) {
            String text = "the call timed out before it could be sent to a member";
            throw call.lastFailure(new EtcdException(StatusCode.DEADLINE_EXCEEDED, text, Retry.SAFE, null));
        }
        if (backoff != null && !backoff.passed()) {
            wakeAt(backoff);
            return null;
        }
        wakeAt(call.deadline);
        if (queued == null) {
            long since = System.nanoTime();
            // A backoff that is over means a new attempt. Without one, the queue has just chosen the member.
            if (backoff == null || call.choose(since, false)) {
                enqueue("send " + call.member().endpoint().name(), () -> wait = call.send());
            } else {
                enqueue("choose", () -> call.choose(since, true));
            }
            backoff = null;
        }
        return null;
    }

    private @Nullable A receive(ResponseWait sent) {
        sent.stream.onChange(this::wake);
        Http2Stream stream = responding == null ? sent.poll() : responding;
        responding = stream;
        if (stream == null || !(stream.pollToEnd(calls.largestAnswer()) || call.deadline.passed())) {
            wakeAt(stream == null ? sent.nextCheck() : call.deadline);
            return null;
        }
        byte[] message = Exchange.polledAnswer(stream, call.deadline, calls.largestAnswer());
        A response = Exchange.parsed(message, parser);
        responseBytes = message.length;
        call.succeeded(stream);
        return response;
    }

    private void enqueue(String queue, Runnable step) {
        queued = scheduler.serially(queue, () -> {
            synchronized (this) {
                if (ended || result.isDone()) {
                    return;
                }
                running = Thread.currentThread();
            }
            Throwable failure = null;
            try {
                step.run();
            } catch (Throwable thrown) {
                failure = thrown;
            }
            synchronized (this) {
                stepFailure = failure;
                queued = null;
                running = null;
                Thread.interrupted(); // meant for the step
            }
            proceed();
        });
    }

    /** The timer also fires when the client is closed. */
    private void wakeAt(@Nullable Deadline time) {
        if (timer != null) {
            timer.cancel(false);
        }
        timer = time == null ? null : scheduler.at(time.left(), this::wake);
    }

    private void closeResponse() {
        if (responding != null) {
            responding.close();
        }
        responding = null;
        wait = null;
        stepFailure = null;
    }

    private void end() {
        ended = true;
        wakeAt(null);
        if (queued != null) {
            queued.cancel(false); // frees the request while the queue is stalled
        }
        closeResponse();
        call.close();
        if (reserved > 0) {
            buffer.ended(reserved, largeResponse, responseBytes);
        }
    }
}
