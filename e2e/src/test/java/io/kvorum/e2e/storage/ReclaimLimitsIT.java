package io.kvorum.e2e.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.ReclaimTrial;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.SmallDisk;
import io.kvorum.tck.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --auto-reclaim} at the limits other than the quota. */
@Tag("deep")
final class ReclaimLimitsIT {
    @TempDir
    Path directory;

    /** The log shares the disk, and takes up to half of it. */
    @Test
    void historyNeverFillsTheDisk() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 512)) {
            overwrite(disk.root(), 30_000, "the storage's disk", "--quota-backend-bytes=-1");
        }
    }

    /** Small rows are in MapDB's data file, which only a defragmentation shrinks. */
    @Test
    void theWarningNamesWhatFreesADiskThatSmallKeysHaveFilled() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 88);
                ServerProcess server = ServerProcess.in(
                                disk.root(),
                                "--auto-reclaim",
                                "--auto-reclaim-retention=1s",
                                "--wal-dir=" + directory.resolve("wal"))
                        .start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            ReclaimTrial trial = new ReclaimTrial(client, 64);
            assertThatThrownBy(() ->
                            IntStream.range(0, 50_000).forEach(i -> client.put("live/" + i, "v".repeat(1_900))))
                    .hasMessageContaining("database space exceeded");
            Await.until(() -> server.log().contains("cannot remove live data"), 30, "the warning");
            assertThat(server.log()).containsPattern("cannot remove live data.*kvorumctl defrag");

            client.kv().deleteRange(Requests.delete("live/", "live0").build());
            Await.until(
                    () -> {
                        client.maintenance().defragment(DefragmentRequest.getDefaultInstance());
                        return trial.acceptsWrite();
                    },
                    30,
                    "writes to resume");
        }
    }

    @Test
    void historyNeverFillsTheMemoryOfTheInMemoryStorage() {
        overwrite(
                directory,
                10_000,
                "--state-memory-bytes",
                "--storage=memory",
                "--wal=memory",
                "--state-memory-bytes=67108864");
    }

    private static void overwrite(Path home, int count, String limit, String... flags) {
        try (ServerProcess server = ServerProcess.in(home, flags)
                        .variable("KVORUM_AUTO_RECLAIM", "true")
                        .variable("KVORUM_AUTO_RECLAIM_RETENTION", "2s")
                        .start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            new ReclaimTrial(client, 64).overwrite(count);

            assertThat(server.log().lines())
                    .anyMatch(line -> line.contains("has compacted the history") && line.contains(limit));
        }
    }
}
