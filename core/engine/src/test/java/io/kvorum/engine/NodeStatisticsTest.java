package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.v2.FollowerStatistics;
import io.kvorum.api.v2.NodeStatistics;
import org.junit.jupiter.api.Test;

class NodeStatisticsTest {
    private final EngineWorld world = EngineWorld.of(3);

    /** As of etcd, whose followers are there from the moment that they are members. */
    @Test
    void v176_aLeaderShowsAllOthersAlsoThoseItHasNotAskedYet() {
        assertThat(statistics(1).followers())
                .hasValueSatisfying(followers -> assertThat(followers)
                        .containsOnlyKeys(2L, 3L)
                        .allSatisfy((id, follower) -> assertThat(follower)
                                .extracting(FollowerStatistics::successes)
                                .isEqualTo(0L)));
    }

    @Test
    void v177_whoDoesNotLeadShowsNobody() {
        assertThat(statistics(2).followers()).isEmpty();
    }

    private NodeStatistics statistics(long member) {
        return world.node(member).service(NodeStatistics.class);
    }
}
