package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.ChosenParts;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that calls itself, so that its clients find compiled code, and what they notice of that: nothing. */
final class WarmUpIT {
    private static final String LONG_ENOUGH = "--warm-up=60s";
    private static final String READY = "ready to serve client requests";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = "")
    void aServerThatNobodyCallsWarmsUpWithDataOfItsOwn(String plugins) {
        assertWarmsUp((LONG_ENOUGH + plugins).split(" "));
    }

    @ParameterizedTest
    @Tag("deep")
    @ValueSource(strings = " --storage=memory --wal=memory --client-transports=grpc")
    void aServerWithOtherPluginsWarmsUp(String plugins) {
        aServerThatNobodyCallsWarmsUpWithDataOfItsOwn(plugins);
    }

    @Test
    @Tag("deep")
    void aServerWithAnOptionalStorageWarmsUpWithASubstitute() {
        Path plugins = ChosenParts.pluginFolder("storage", "rocksdb").orElseThrow();
        assertWarmsUp(LONG_ENOUGH, "--storage=rocksdb", "--plugin-dir=" + plugins);
    }

    private void assertWarmsUp(String... flags) {
        Path data = directory.resolve("default.etcd/member/warm-up");
        try (ServerProcess server = ServerProcess.in(directory, flags).start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            Await.until(() -> "warm-up begins\n" + server.log(), () -> Files.exists(data));
            Await.until(() -> "warm-up ends\n" + server.log(), () -> Files.notExists(data));
            assertThat(client.put("first", "call")).isEqualTo(2);
            assertThat(server.log()).doesNotContain("warm-up").containsOnlyOnce("this member is LEADER");
        }
    }

    /** Its clients are with the others meanwhile. */
    @Test
    @Tag("deep")
    void aMemberThatReturnsWarmsUpBeforeItServes() {
        try (TestCluster cluster = Clusters.start(directory, 3)) {
            TestMember returning = cluster.follower();
            returning.process().stop();
            returning.launch(LONG_ENOUGH);
            Path data = returning.dataDirectory().resolve("member/warm-up");
            Await.until(
                    () -> "warm-up of " + returning.name() + "\n" + cluster.logs(),
                    () -> Files.exists(data) && !returning.log().contains(READY));
            returning.awaitReady();
            assertThat(data).doesNotExist();
            assertThat(Clusters.client(returning).put("back", "again")).isEqualTo(2);
        }
    }

    /** The rate limit makes the snapshot take longer than the warm-up would. */
    @Test
    @Tag("deep")
    void aMemberThatTookLongToCatchUpServesBeforeItWarmsUp() {
        try (TestCluster cluster = Clusters.start(
                directory,
                3,
                "--snapshot-count=10",
                "--snapshot-catchup-entries=" + Clusters.FEW_ENTRIES,
                "--peer-transport-grpc-snapshot-bytes-per-second=65536")) {
            TestMember returning = cluster.follower();
            TestMember leader = cluster.leader();
            returning.process().stop();
            for (int i = 0; i < 400; i++) {
                Clusters.client(leader).put("key" + i, "x".repeat(500));
            }
            Path data = returning.dataDirectory().resolve("member/warm-up");

            returning.launch("--warm-up=2s");

            Await.until(
                    cluster::logs, () -> Files.exists(data) || returning.log().contains(READY));
            assertThat(returning.log()).contains("installing the leader's snapshot", READY);
        }
    }
}
