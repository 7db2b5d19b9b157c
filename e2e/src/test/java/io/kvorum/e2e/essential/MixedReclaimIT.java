package io.kvorum.e2e.essential;

import static io.kvorum.e2e.fixtures.MixedReleaseCluster.Build.CURRENT;
import static io.kvorum.e2e.fixtures.MixedReleaseCluster.Build.LAST_RELEASE;

import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.MixedReleaseCluster;
import io.kvorum.e2e.fixtures.ReclaimTrial;
import io.kvorum.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower with {@code --auto-reclaim} among members of the last release. */
@Tag("deep")
final class MixedReclaimIT {
    @Test
    void oneMemberReclaimsForAll(@TempDir Path directory) throws IOException {
        // Unlike a flag, a variable that a release does not know is only a warning.
        Map<String, String> variables = new HashMap<>();
        ReclaimTrial.settings(64)
                .forEach((name, value) ->
                        variables.put("KVORUM_" + name.replace('-', '_').toUpperCase(Locale.ROOT), value));
        try (MixedReleaseCluster mixed =
                MixedReleaseCluster.start(directory, variables, LAST_RELEASE, LAST_RELEASE, CURRENT)) {
            TestCluster cluster = mixed.cluster();
            cluster.transferLeadership(cluster.member(1));
            new ReclaimTrial(Clusters.client(cluster.member(2)), 64).overwrite(10_000);

            ReclaimTrial trial = new ReclaimTrial(Clusters.client(cluster.member(3)), 64);
            trial.fill();
            trial.deleteAndAwaitWrites();
        }
    }
}
