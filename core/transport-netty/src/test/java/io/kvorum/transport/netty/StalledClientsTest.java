package io.kvorum.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.tck.sim.RecordedMetrics;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import org.junit.jupiter.api.Test;

class StalledClientsTest {
    private final MemoryBudget budget = new MemoryBudget(1_000_000);
    private final ChannelGroup connections = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);
    private final StalledClients stalled = new StalledClients(budget, connections, new RecordedMetrics());

    private EmbeddedChannel connection(long awaited) {
        EmbeddedChannel connection = new EmbeddedChannel(new ConnectionMemory());
        ConnectionMemory.of(connection).await(awaited);
        connections.add(connection);
        return connection;
    }

    @Test
    void whoHardlyMovesLosesHisConnectionWhenOthersWantMemory() {
        EmbeddedChannel silent = connection(600_000);
        EmbeddedChannel slow = connection(600_000);
        EmbeddedChannel owesNothing = connection(0);
        budget.takeAnyway(1_000_000);
        stalled.look();
        stalled.look();
        assertThat(silent.isOpen()).as("while nobody wants memory").isTrue();

        assertThat(budget.tryTake(1)).isFalse();
        stalled.look();
        assertThat(silent.isOpen()).as("before it had its time").isTrue();
        EmbeddedChannel late = connection(600_000);
        slow.writeOutbound(Unpooled.wrappedBuffer(new byte[40_000]));
        assertThat(budget.tryTake(1)).isFalse();
        stalled.look();
        assertThat(silent.isOpen()).isFalse();
        assertThat(slow.isOpen()).as("one that would be done in a minute").isTrue();
        assertThat(owesNothing.isOpen()).isTrue();
        assertThat(late.isOpen()).isTrue();
    }
}
