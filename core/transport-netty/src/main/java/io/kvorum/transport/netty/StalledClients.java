package io.kvorum.transport.netty;

import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.spi.runtime.Metrics;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import java.time.Duration;

/**
 * Closes connections that keep memory which others want: those whose clients, at the pace of the last look, would need
 * more than {@value #PATIENCE_SECONDS} seconds to send the rest of their requests and to take their answers. While there is
 * memory for everybody, a client may be as slow as it likes. One thread.
 */
final class StalledClients {
    /** Time between two looks. Clients who wait for memory give up after the request timeout, which is longer. */
    static final Duration INTERVAL = Duration.ofSeconds(3);

    private static final long PATIENCE_SECONDS = 60;

    private final MemoryBudget budget;
    private final ChannelGroup connections;
    private final Metrics.Counter closed;
    private long refusedBefore;
    private boolean looked;

    StalledClients(MemoryBudget budget, ChannelGroup connections, Metrics metrics) {
        this.budget = budget;
        this.connections = connections;
        this.closed = metrics.counter(
                "kvorum_client_connections_stalled_total",
                "Stalled client connections closed to free memory for other clients.");
    }

    /** To be called once per {@link #INTERVAL}. */
    void look() {
        long refused = budget.refused();
        boolean wanted = budget.waiting() != 0 || refused != refusedBefore;
        refusedBefore = refused;
        if (!wanted) {
            looked = false;
            return;
        }
        for (Channel connection : connections) {
            ConnectionMemory memory = ConnectionMemory.of(connection);
            if (memory != null) {
                judge(memory);
            }
        }
        looked = true;
    }

    private void judge(ConnectionMemory memory) {
        long awaited = memory.awaited();
        long moved = memory.moved();
        // Only what was there at the last look has had its time.
        long old = looked ? Math.min(awaited, memory.awaitedBefore) : 0;
        if ((moved - memory.movedBefore) * PATIENCE_SECONDS / INTERVAL.toSeconds() < old) {
            closed.increment();
            memory.hangUp();
        }
        memory.awaitedBefore = awaited;
        memory.movedBefore = moved;
    }
}
