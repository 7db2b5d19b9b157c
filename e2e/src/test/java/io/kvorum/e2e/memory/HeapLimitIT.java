package io.kvorum.e2e.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member with 128 MiB of heap is filled with keys, far below its quota. */
final class HeapLimitIT {
    private static final int KEYS_PER_TRANSACTION = 128;
    /** For the calls that delete or compact every key. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private static final int PREFIXES = 32;

    private final Random random = new Random(1);

    @TempDir
    Path directory;

    @Test
    @Tag("deep")
    void writesOfLongKeysAreRejectedUntilKeysAreDeleted() {
        assertRejectedUntilKeysAreDeleted(1000);
    }

    @Test
    @Tag("deep")
    void writesOfShortKeysAreRejectedUntilKeysAreDeleted() {
        assertRejectedUntilKeysAreDeleted(100);
    }

    private void assertRejectedUntilKeysAreDeleted(int keyBytes) {
        try (ServerProcess server = start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            assertThatThrownBy(() -> fill(client, keyBytes, 0)).hasMessageContaining("--state-memory-bytes");
            fillAndRequireAlarm(server, client, keyBytes);
            server.kill();
        }
        try (ServerProcess server = start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            assertThat(deleteBelow(client, PREFIXES)).isGreaterThan(keyBytes == 100 ? 40_000 : 20_000);
            server.kill();
        }
        try (ServerProcess server = start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            compactAndWrite(server, client);
        }
    }

    @Test
    @Tag("deep")
    void aLeaseWithAllKeysCanBeRevoked() {
        try (ServerProcess server = start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            client.lease()
                    .leaseGrant(LeaseGrantRequest.newBuilder()
                            .setID(1)
                            .setTTL(3_600)
                            .build());
            assertThatThrownBy(() -> fill(client, 20, 1)).hasMessageContaining("--state-memory-bytes");
            client.lease().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(1).build());
            compactAndWrite(server, client);
        }
    }

    /** The estimate shrinks whenever the index is measured, so the first refusal may be early. */
    private void fillAndRequireAlarm(ServerProcess server, GrpcClient client, int keyBytes) {
        Await.until(server::log, () -> {
            assertThatThrownBy(() -> fill(client, keyBytes, 0)).hasMessageContaining("--state-memory-bytes");
            Await.pause(Duration.ofSeconds(1));
            return Http.get(server.endpoint() + "/health").body().contains("ALARM NOSPACE");
        });
        assertThat(client.maintenance().alarm(AlarmRequest.getDefaultInstance()).getAlarmsList())
                .extracting(AlarmMember::getAlarm)
                .containsExactly(AlarmType.NOSPACE);
        assertThat(Http.get(server.endpoint() + "/livez").statusCode()).isEqualTo(200);
        assertThat(Http.get(server.endpoint() + "/readyz").statusCode()).isEqualTo(200);
    }

    private ServerProcess start() {
        return ServerProcess.in(directory)
                .variable("KVORUM_JAVA_OPTS", PackagedServer.javaOptions("-Xmx128m"))
                .start();
    }

    private void fill(GrpcClient client, int keyBytes, long lease) {
        for (long bytes = 0; bytes < 128 << 20; bytes += (long) KEYS_PER_TRANSACTION * keyBytes) {
            TxnRequest.Builder transaction = TxnRequest.newBuilder();
            for (int i = 0; i < KEYS_PER_TRANSACTION; i++) {
                byte[] key = new byte[keyBytes];
                random.nextBytes(key);
                key[0] = (byte) random.nextInt(PREFIXES);
                transaction
                        .addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(ByteString.copyFrom(key))
                        .setLease(lease);
            }
            client.kv().txn(transaction.build());
        }
    }

    private static long deleteBelow(GrpcClient client, int prefix) {
        return client.kv()
                .withDeadlineAfter(LIMIT)
                .deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFrom(new byte[1]))
                        .setRangeEnd(ByteString.copyFrom(new byte[] {(byte) prefix}))
                        .build())
                .getDeleted();
    }

    private static long compact(GrpcClient client) {
        long revision = client.get("key").getHeader().getRevision();
        client.kv()
                .withDeadlineAfter(LIMIT)
                .compact(CompactionRequest.newBuilder()
                        .setRevision(revision)
                        .setPhysical(true)
                        .build());
        return revision;
    }

    private static void compactAndWrite(ServerProcess server, GrpcClient client) {
        long revision = compact(client);
        Await.until(
                server::log,
                () -> client.maintenance()
                                .status(StatusRequest.getDefaultInstance())
                                .getErrorsCount()
                        == 0);
        assertThat(client.put("key", "value")).isEqualTo(revision + 1);
        assertThat(Http.get(server.endpoint() + "/health").statusCode()).isEqualTo(200);
    }
}
