package io.kvorum.journal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.testing.Await;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers without data on disk: the database is killed, the leader is paused, a follower is cut off, another loses its directory. */
@Tag("deep")
final class JournalServersIT {
    @TempDir
    Path directory;

    @Test
    void noAcknowledgedWriteIsLost() throws IOException {
        try (RealPostgres postgres = RealPostgres.start();
                TestCluster cluster = TestCluster.of(3)
                        .processes()
                        .directory(directory)
                        .setting("consensus", "journal")
                        .setting("storage", "memory")
                        .setting("consensus-journal-url", postgres.url())
                        .setting("consensus-journal-leader-timeout", "1s")
                        .setting("consensus-journal-snapshot-bytes", "16k")
                        .setting("consensus-journal-kept-entries", "100")
                        .start();
                Writers writers = new Writers(List.of(cluster.endpoints().split(",")))) {
            writers.awaitProgress();

            postgres.kill();
            postgres.restart();
            writers.awaitProgress();

            TestMember leader = cluster.leader();
            leader.pause();
            writers.awaitProgress();
            leader.resume();
            writers.awaitProgress();

            cluster.members().forEach(TestMember::isolate);
            Await.until(
                    Duration.ofSeconds(90),
                    () -> "a follower that is cut off fails its readiness check:\n"
                            + cluster.members().stream()
                                    .map(member -> member.status() + "\n" + member.log())
                                    .toList(),
                    () -> cluster.members().stream().anyMatch(member -> isCutOff(member) && readiness(member) == 503));
            cluster.heal();
            cluster.awaitAgreement();
            writers.awaitProgress();

            TestMember emptied = cluster.follower();
            emptied.kill();
            Files.move(directory.resolve(emptied.name()), directory.resolve("lost"));
            emptied.start();
            writers.awaitProgress();

            writers.verify(List.of(cluster.endpoints().split(",")));
            assertThat(cluster.members()).allMatch(TestMember::isRunning);
        }
    }

    private static boolean isCutOff(TestMember member) {
        return member.status().stream()
                .flatMap(status -> status.getErrorsList().stream())
                .anyMatch(error -> error.contains("does not answer on its peer URLs"));
    }

    private static int readiness(TestMember member) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create(member.endpoint() + "/readyz").toURL().openConnection();
            connection.setReadTimeout(60_000);
            return connection.getResponseCode();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
