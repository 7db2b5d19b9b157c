package io.kvorum.e2e.stress;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A client that repeats one step, on a thread and a connection of its own. */
final class Client {
    final Run run;
    final Data data;
    final ClientKind kind;
    final Draw draw;
    final History history;
    final Thread thread;
    /** Unlike {@link #connection}, this is always gRPC, as root. */
    final Connection root;

    final Connection connection;
    /** A slow watcher speeds up when this is cleared. */
    volatile boolean slow;
    /** A watcher reads nothing while this is set. */
    volatile boolean stalled;

    volatile @Nullable Watch watch;

    private final CountDownLatch stopping = new CountDownLatch(1);

    /** Starts the client. */
    Client(Run run, ClientKind kind) {
        this.run = run;
        this.kind = kind;
        slow = kind == ClientKind.SLOW_WATCHER;
        history = run.history;
        data = run.conditions.data();
        draw = run.draw.split();
        String user = kind == ClientKind.TENANT || (kind.isVersatile() && draw.percent(60)) ? Members.USER : "root";
        boolean viaGateway = kind.isVersatile() && draw.percent(40);
        root = new Connection(run, run.members.present());
        connection = new Connection(run, run.members.present(), user, draw.percent(15), viaGateway);
        IntStream.range(0, draw.between(0, 2)).forEach(member -> connection.reconnect());
        thread = new Thread(this::repeat, kind.name());
        thread.start();
    }

    /** A call that fails ends the step. That is counted, and is no fault in itself. */
    private void repeat() {
        Consumer<Client> step = kind.steps.get();
        String name = kind + (connection.viaGateway ? " (gateway)" : "");
        try {
            for (int backoff = 0; !isStopping(); pause(backoff)) {
                Status status = connection.attempt(() -> step.accept(this));
                Promise.VALUES_ARE_INTACT.require(status.getCode() != Status.Code.DATA_LOSS, "%s", status);
                String reason = ("" + status.getDescription()).replaceAll("(?s)^.*message\":|[\\d;,].*|^null", "");
                run.outcomes.merge(name + " " + status.getCode() + " " + reason, 1, Integer::sum);
                backoff = status.isOk() ? 0 : Math.min(2 * backoff + 25, 800);
            }
        } catch (RuntimeException | Error failure) {
            String where = "\n  seen by " + name + " at " + connection.member().name();
            run.broken.compareAndSet(null, new AssertionError(failure.getMessage() + where, failure));
        }
    }

    boolean isStopping() {
        return stopping.getCount() == 0;
    }

    void pause(int millis) {
        var unused = Uninterruptibles.awaitUninterruptibly(stopping, Duration.ofMillis(millis));
    }

    /** Pauses, and sometimes moves to the next member. */
    void wander(int millis) {
        pause(millis);
        if (draw.percent(2 + millis / 20)) {
            connection.reconnect();
            root.reconnect();
        }
    }

    /** Returns a key that a writer has tried to put, often a recent one. */
    int anyNumber() {
        long sent = run.putsSent.get();
        return draw.percent(40)
                ? data.numberOfPut(Math.max(0, sent - draw.longTail(1, 8 * data.batch())))
                : draw.between(0, Math.max(0, data.keysAfter(sent) - 1));
    }

    /** Returns the first key of the next write. */
    int nextBlock() {
        return data.numberOfPut(run.putsSent.getAndAdd(data.batch()));
    }

    /** Abandons the current call. */
    void stop() {
        stopping.countDown();
        connection.close();
        root.close();
    }
}
