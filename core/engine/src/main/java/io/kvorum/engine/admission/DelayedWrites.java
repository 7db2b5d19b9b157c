package io.kvorum.engine.admission;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.engine.component.Component;
import io.kvorum.spi.runtime.NodeRuntime;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Writes that found the disk full, and wait for the space that a slow client is about to release. Thread-safe. */
public final class DelayedWrites implements Component {
    private static final long BYTES_MAX = 32L << 20;

    /** Less than etcdctl's timeout. */
    private static final long WAIT_NANOS = 4_000_000_000L;

    private final NodeRuntime runtime;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();
    private volatile long deadline = Long.MIN_VALUE;

    DelayedWrites(NodeRuntime runtime) {
        this.runtime = runtime;
        runtime.metrics()
                .gauge("kvorum_writes_awaiting_space", "Writes that wait for a slow client's space.", waiting::size);
    }

    /** Lets writes wait if the disk runs out now. */
    public void expectRelease() {
        deadline = runtime.clock().nanoseconds() + WAIT_NANOS;
    }

    boolean reserve(long size) {
        return runtime.clock().nanoseconds() < deadline && bytes.addAndGet(size) <= BYTES_MAX;
    }

    void add(RequestContext context, Reply<?> reply, Runnable attempt) {
        // A client that has given up may have written again since.
        Runnable abandon = () -> reply.fail(ErrorCode.CONTEXT_CANCELED.exception());
        waiting.add(() -> context.homeExecutor().execute(() -> (context.cancelled() ? abandon : attempt).run()));
        if (deadline == Long.MIN_VALUE) {
            retry(); // Closed meanwhile.
        }
    }

    void retry() {
        bytes.set(0);
        List.copyOf(waiting).stream().filter(waiting::remove).forEach(Runnable::run);
    }

    @Override
    public void close() {
        deadline = Long.MIN_VALUE;
        retry();
    }
}
