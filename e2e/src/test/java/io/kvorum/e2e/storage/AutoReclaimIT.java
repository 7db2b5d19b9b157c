package io.kvorum.e2e.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.ReclaimTrial;
import io.kvorum.testing.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The long form of {@link EmbeddedReclaimTest}, with processes. */
@Tag("deep")
public class AutoReclaimIT {
    @Test
    void historyNeverFillsTheQuotaAndADeletionEndsAnOutage(@TempDir Path directory) {
        String[] flags = ReclaimTrial.settings(64).entrySet().stream()
                .map(setting -> "--" + setting.getKey() + "=" + setting.getValue())
                .toArray(String[]::new);
        try (TestCluster cluster = Clusters.start(directory, 3, flags)) {
            ReclaimTrial trial = new ReclaimTrial(Clusters.client(cluster.follower()), 64);
            trial.overwrite(10_000);
            assertThat(cluster.members()).anyMatch(member -> member.log().contains("has compacted the history"));

            trial.fill();
            trial.deleteAndAwaitWrites();
        }
    }
}
