package io.kvorum.e2e.stress;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A client that repeats one step, on a thread and a connection of its own. */
final class Client {
    final Conditions conditions;
    final Records records;
    final Data data;
    final Draw draw;
    final Connection connection;
    /** A call that fails ends the step. That is counted, and is no fault in itself. */
    final Consumer<Client> step;

    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /** Starts the client. */
    Client(Run run, String kind, Consumer<Client> step) {
        this.step = step;
        conditions = run.conditions;
        records = run.records;
        data = conditions.data();
        draw = run.draw.split();
        connection = new Connection(run.members, run.members.present(), data.gzip());
        IntStream.range(0, draw.between(0, 2)).forEach(member -> connection.reconnect());
        ended.completeAsync(() -> repeat(kind), task -> new Thread(task, kind).start());
    }

    private boolean repeat(String kind) {
        for (int backoff = 0; !isStopping(); pause(backoff)) {
            Status status = connection.attempt(() -> step.accept(this));
            String reason = String.valueOf(status.getDescription()).replaceAll("(?s)[\\d;].*|^null", "");
            records.outcomes.merge(kind + " " + status.getCode() + " " + reason, 1, Integer::sum);
            backoff = status.isOk() ? 0 : Math.min(2 * backoff + 50, 1_500);
        }
        return true;
    }

    boolean isStopping() {
        return stopping.getCount() == 0;
    }

    void pause(int millis) {
        var unused = Uninterruptibles.awaitUninterruptibly(stopping, Duration.ofMillis(millis));
    }

    /** Returns a key that a writer has tried to put. */
    int anyNumber() {
        long keys = Math.min(records.putsSent.get(), data.inserts() ? Integer.MAX_VALUE : data.keys());
        return draw.between(0, (int) Math.max(0, keys - 1));
    }

    /** Abandons the current call, and throws what the client's own code has thrown. */
    void stop() {
        stopping.countDown();
        connection.close();
        ended.orTimeout(Run.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
}
