package io.kvorum.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.authpb.UserAddOptions;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashKVResponse;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.archive.catalogue.Catalogue;
import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.recovery.Replay;
import io.kvorum.archive.recovery.ReplayListener;
import io.kvorum.archive.recovery.Target;
import io.kvorum.archive.store.ObjectStores;
import io.kvorum.client.EtcdClient;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.TestClients;
import io.kvorum.memory.MemoryPlugin;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores a three-member cluster to random revisions, and compares each result with what the cluster reported at that revision.
 * {@code -Dkvorum.archive.restores=1000} is the long version.
 */
final class ArchiveHistoryTest {
    private static final int RESTORES = Integer.getInteger("kvorum.archive.restores", 60);
    private static final int STEPS = Math.max(200, 2 * RESTORES);
    private static final int LEADERS = 4;

    private final Random random = new Random(Long.getLong("kvorum.archive.seed", 41));
    private final List<Long> leases = new ArrayList<>();
    private final List<String> users = new ArrayList<>();
    private final NavigableMap<Long, Observed> history = new TreeMap<>();
    private long compacted;

    private record Observed(int hash, long compactRevision, int leases, int users) {}

    @Test
    void everyRestoreHasTheHashThatTheClusterHadAtThatRevision(@TempDir Path directory) throws IOException {
        Archive archive = new Archive(ObjectStores.open(directory.toString()), null);
        try (TestCluster cluster = Clusters.of(3)
                .setting("archive", directory.toUri().toString())
                .setting("archive-interval", "10ms")
                .setting("archive-hash-interval", "100ms")
                .setting("archive-base-interval", "500ms")
                .start()) {
            awaitArchived(archive, 1);
            for (int leader = 0; leader < LEADERS; leader++) {
                writeAndMoveLeader(cluster);
            }
            awaitArchived(archive, history.lastKey());
        }
        List<Inventory> timelines = archive.inventories();
        assertThat(timelines).as("leader changes continue the timeline").hasSize(1);
        assertThat(compacted).isPositive();

        for (int i = 0; i < RESTORES; i++) {
            long revision = random.nextLong(history.firstKey(), history.lastKey());
            ReplicatedState state = emptyState();
            new Replay(archive, timelines.get(0), state, new ReplayListener() {}).restore(Target.revision(revision));
            Observed restored = new Observed(
                    state.keys().hash(0).hash(),
                    state.keys().compactRevision(),
                    count(state, EngineRows.LEASES),
                    state.users().newest().users().size());
            assertThat(restored).as("revision %d", revision).isEqualTo(history.get(revision));
        }
    }

    private void writeAndMoveLeader(TestCluster cluster) {
        TestMember leader = cluster.leader();
        try (EtcdClient client = TestClients.forClusterMember(leader.endpoint())) {
            for (int step = 0; step < STEPS / LEADERS; step++) {
                write(client);
                HashKVResponse hash = client.maintenance().hashKV(HashKVRequest.getDefaultInstance());
                history.put(
                        hash.getHashRevision(),
                        new Observed(hash.getHash(), hash.getCompactRevision(), leases.size(), users.size()));
            }
        }
        cluster.transferLeadership(cluster.follower());
    }

    private void write(EtcdClient client) {
        int choice = random.nextInt(20);
        if (choice == 0 && !history.isEmpty() && history.lastKey() > compacted) {
            compacted = random.nextLong(compacted, history.lastKey()) + 1;
            client.kv()
                    .compact(CompactionRequest.newBuilder()
                            .setRevision(compacted)
                            .build());
        } else if (choice == 1 && !leases.isEmpty()) {
            client.lease()
                    .leaseRevoke(LeaseRevokeRequest.newBuilder()
                            .setID(leases.remove(0))
                            .build());
        } else if (choice == 2 && !users.isEmpty()) {
            client.auth()
                    .userDelete(AuthUserDeleteRequest.newBuilder()
                            .setName(users.remove(0))
                            .build());
        } else if (choice <= 4) {
            leases.add(client.lease()
                    .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3600).build())
                    .getID());
        } else if (choice <= 6) {
            users.add("user" + random.nextLong());
            client.auth()
                    .userAdd(AuthUserAddRequest.newBuilder()
                            .setName(users.get(users.size() - 1))
                            .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                            .build());
        } else if (choice <= 11) {
            client.kv()
                    .txn(TxnRequest.newBuilder()
                            .addCompare(Compare.newBuilder().setKey(key("a")).setVersion(0))
                            .addSuccess(RequestOp.newBuilder().setRequestPut(put("a")))
                            .addSuccess(RequestOp.newBuilder().setRequestPut(put("b")))
                            .addFailure(RequestOp.newBuilder()
                                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                                            .setKey(key("a"))
                                            .setRangeEnd(key("b"))))
                            .build());
        } else {
            client.kv().put(put("a"));
        }
    }

    private PutRequest put(String prefix) {
        return PutRequest.newBuilder()
                .setKey(key(prefix))
                .setValue(ByteString.copyFromUtf8("value" + random.nextInt()))
                .setLease(leases.isEmpty() || random.nextBoolean() ? 0 : leases.get(random.nextInt(leases.size())))
                .build();
    }

    private ByteString key(String prefix) {
        return ByteString.copyFromUtf8(prefix + random.nextInt(20));
    }

    private static void awaitArchived(Archive archive, long revision) {
        Await.until(() -> "the archive has revision " + revision, () -> {
            try {
                return Catalogue.read(archive)
                        .lastRecoverable()
                        .filter(timeline -> timeline.end().revision() >= revision)
                        .isPresent();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        });
    }

    @SuppressWarnings("NullAway") // The memory storage needs no context
    private static ReplicatedState emptyState() {
        return ReplicatedState.open(
                new MemoryPlugin().storageFactories().get(0).create(Config.defaults(List.of()), null));
    }

    private static int count(ReplicatedState state, Keyspace keyspace) {
        int count = 0;
        try (RowCursor rows = state.storage().scan(keyspace, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (rows.next()) {
                count++;
            }
        }
        return count;
    }
}
