package io.kvorum.examples.testing;

import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("deep")
final class PausedLeaderTest {
    // region page
    @Test
    void isReplacedWhilePaused() {
        try (TestCluster cluster = TestCluster.of(3).processes().start()) {
            TestMember leader = cluster.leader();
            leader.pause(); // SIGSTOP: its connections stay open
            Assertions.assertThat(cluster.leader()).isNotSameAs(leader);
            leader.resume();
        }
    }
    // endregion
}
