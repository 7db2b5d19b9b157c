package io.kvorum.transport.grpc.http2;

import io.kvorum.spi.runtime.Clock;
import io.kvorum.transport.grpc.wire.Exchange;
import io.netty.channel.EventLoop;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends the calls of a connection whose time is over. One look at the earliest of them costs less than a timer for each, as nearly all end
 * before. On the event loop.
 */
final class Deadlines {
    private final Collection<ServedStream> streams;
    private final EventLoop loop;
    private final Clock clock;
    private @Nullable Future<?> nextLook;
    private long nextLookAt;

    Deadlines(Collection<ServedStream> streams, EventLoop loop, Clock clock) {
        this.streams = streams;
        this.loop = loop;
        this.clock = clock;
    }

    /** A call begins that has so long; gives its deadline as a reading of the clock. */
    long add(long nanos) {
        long deadline = clock.nanoseconds() + nanos;
        lookAt(deadline, nanos);
        return deadline;
    }

    private void lookAt(long deadline, long nanos) {
        if (nextLook != null && deadline - nextLookAt >= 0) {
            return;
        }
        end();
        nextLookAt = deadline;
        nextLook = loop.schedule(this::look, nanos, TimeUnit.NANOSECONDS);
    }

    private void look() {
        nextLook = null;
        long now = clock.nanoseconds();
        for (ServedStream open : List.copyOf(streams)) {
            if (open instanceof GrpcStream<?, ?> stream && stream.remainingNanos() != Exchange.UNLIMITED) {
                long left = stream.deadlineNanos() - now;
                if (left <= 0) {
                    stream.expire();
                } else {
                    lookAt(now + left, left);
                }
            }
        }
    }

    /** The connection is there no more. */
    void end() {
        if (nextLook != null) {
            nextLook.cancel(false);
            nextLook = null;
        }
    }
}
