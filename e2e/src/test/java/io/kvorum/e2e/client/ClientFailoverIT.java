package io.kvorum.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.Watcher;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client of three members, of which one after the other dies. */
@Timeout(300)
@Tag("deep")
class ClientFailoverIT {
    private static final int WRITES = 200;

    @TempDir
    Path directory;

    private TestCluster cluster;
    private EtcdClient client;

    @BeforeEach
    void start() {
        cluster = Clusters.start(directory, 3, Clusters.FAST_ELECTIONS);
        client = EtcdClient.to(
                        cluster.members().stream().map(TestMember::endpoint).toList())
                .requestIds(true)
                .timeout(Duration.ofSeconds(90))
                .build();
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private void restart(TestMember member) {
        member.launch();
        member.awaitReady();
    }

    /** What a watcher hears is what was written: each key once, in order, although its members and those of the writer were killed. */
    @Test
    void writesHappenOnceAndAWatchSeesThemAll() {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(bytes("w"))
                .setRangeEnd(bytes("x"))
                .build();
        WatchCreateRequest watch = WatchCreateRequest.newBuilder()
                .setKey(all.getKey())
                .setRangeEnd(all.getRangeEnd())
                .build();
        List<String> written =
                IntStream.range(0, WRITES).mapToObj(i -> "w" + (1000 + i)).toList();
        try (Watcher watcher = client.watch(watch)) {
            for (int i = 0; i < WRITES; i++) {
                if (i % 100 == 50) {
                    cluster.member(1 + i / 100).kill();
                }
                client.put(written.get(i), "once");
                if (i % 100 == 70) {
                    restart(cluster.member(1 + i / 100));
                }
            }
            List<String> seen = new ArrayList<>();
            while (seen.size() < WRITES) {
                for (Event event : watcher.next().getEventsList()) {
                    seen.add(event.getKv().getKey().toStringUtf8());
                }
            }
            assertThat(seen).isEqualTo(written);
        }
        assertThat(client.kv().range(all).getKvsList())
                .hasSize(WRITES)
                .extracting(KeyValue::getVersion)
                .containsOnly(1L);
    }

    @Test
    @Tag("deep")
    void aLeaseIsKeptWhenTheLeaderIsKilled() {
        try (KeptLease lease = client.keep(Duration.ofSeconds(15))) {
            client.kv()
                    .put(PutRequest.newBuilder()
                            .setKey(bytes("here"))
                            .setLease(lease.id())
                            .build());
            TestMember leader = cluster.leader();
            leader.kill();
            List<TestMember> others = cluster.othersThan(leader);

            // The leader may change again before the second renewal.
            Await.until(() -> "the new leader has renewed the lease\n" + cluster.logs(), () -> {
                TestMember heir = cluster.leaderAmong(others);
                return Http.metric(heir.endpoint(), "etcd_debugging_lease_renewed_total") >= 2;
            });
            assertThat(lease.lost()).isNotDone();
            assertThat(client.get("here")).isPresent();
        }
    }
}
