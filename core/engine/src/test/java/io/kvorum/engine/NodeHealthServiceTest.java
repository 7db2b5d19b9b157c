package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.NodeHealth;
import org.junit.jupiter.api.Test;

class NodeHealthServiceTest {
    private final EngineWorld world = EngineWorld.of(3);

    @Test
    void aLeaderThatIsKnownButCannotBeConnectedToIsNamed() {
        NodeHealth follower = world.node(2).service(NodeHealth.class);
        assertThat(follower.connectionProblem()).isEmpty();

        world.node(1).runtime().crash();

        assertThat(follower.connectionProblem().orElseThrow())
                .contains("cannot connect to the leader", EngineWorld.url(1));
    }
}
