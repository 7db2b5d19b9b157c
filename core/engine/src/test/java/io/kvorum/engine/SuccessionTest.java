package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Kv;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.spi.MemberId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The order in which the other voters should take over from member 1. Equals are in the order of their IDs here. */
final class SuccessionTest {
    private final EngineWorld world = EngineWorld.of(5);

    @Test
    void aDisconnectedMemberComesLast() {
        world.network.cut(new MemberId(1), new MemberId(2));
        world.network.cut(new MemberId(2), new MemberId(1));
        world.run(Duration.ofSeconds(5));

        assertThat(successors()).containsExactly(3L, 4L, 5L, 2L);
    }

    @Test
    void fitComesBeforeSlowBeforeBehindBeforeStalled() {
        delayApplying(2, Duration.ofMinutes(1));
        delayApplying(4, Duration.ofSeconds(2));
        world.node(3).consensus().delivering = false;
        world.call(
                world.node(1).service(Kv.class)::put,
                PutRequest.newBuilder().setKey(EngineWorld.bytes("k")).build());
        world.run(Duration.ofSeconds(5));

        assertThat(successors()).containsExactly(5L, 4L, 3L, 2L);
    }

    @Test
    void theTargetOfAFailedTransferWaitsBehindItsEquals() {
        world.node(1).consensus().transfers = false;
        delayApplying(1, Duration.ofMinutes(1));
        world.run(Duration.ofSeconds(5));
        assertThat(successors()).containsExactly(3L, 4L, 5L, 2L);

        world.node(1).consensus().transfers = true;
        world.run(Duration.ofSeconds(3));
        assertThat(world.log.leader).contains(new MemberId(3));
    }

    private void delayApplying(long member, Duration delay) {
        world.node(member).runtime().setLaneDelay("apply", delay);
    }

    private List<Long> successors() {
        return world.node(1).engine().successors().stream().map(MemberId::value).toList();
    }
}
