package io.kvorum.e2e.docs.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Backup section of the Cluster page. */
final class ConsoleBackupIT {
    @Test
    void theLeaderShowsWhatIsRestorableAndWhatIsWrong(@TempDir Path home) throws IOException {
        Path archive = home.resolve("archive");
        try (Browser browser = Browser.start(home);
                TestCluster cluster = Clusters.of(2)
                        .setting("archive", archive.toString())
                        .setting("archive-read-back-interval", "200ms")
                        .start()) {
            cluster.put("key", "value");
            browser.open(cluster.follower().endpoint() + "/ui/#/cluster");
            browser.see("Only the leader knows what is restorable: open the console of "
                    + cluster.leader().name());

            browser.open(cluster.leader().endpoint() + "/ui/#/cluster");
            browser.see("revision 2, read back by the leader");
            assertThat(browser.text()).containsPattern("20\\d\\d-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d UTC");

            try (Stream<Path> files = Files.walk(archive)) {
                Files.writeString(
                        files.filter(file -> file.toString().contains("/hash/"))
                                .findFirst()
                                .orElseThrow(),
                        "damaged");
            }
            browser.see("The archive has 1 problem");

            Files.move(archive, home.resolve("unmounted"));
            browser.see("The leader refuses to write to the archive");
            browser.see("the leader has not read the archive back");
            assertThat(browser.complaints()).isEmpty();
        }
    }
}
