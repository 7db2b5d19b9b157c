package io.kvorum.e2e.storage;

import static io.kvorum.e2e.fixtures.GrpcClient.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.RangeRequest.SortOrder;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pages of the storage's data file are overwritten on the disk while the member serves from them. */
final class DamagedStorageIT {
    private static final int ROWS = 20_000;
    private static final int ROWS_PER_CALL = 100;
    private static final int VALUE_BYTES = 500;
    private static final int PAGE_BYTES = 4096;
    private static final int DAMAGED_PAGES = 20;

    @TempDir
    Path directory;

    @Test
    void noDamagedRowIsServedAndTheMemberEndsWithTheNameOfTheFile() throws IOException {
        // Rows are written to the file soon, and caches that hold hardly anything have them read from there
        try (ServerProcess server = ServerProcess.in(
                directory, "--snapshot-count=20", "--row-cache-bytes=0", "--storage-mapdb-page-cache-bytes=1m")) {
            server.start();
            try (GrpcClient client = new GrpcClient(server.endpoint())) {
                fill(client);
            }
            server.stop();
            server.start();
            try (GrpcClient client = new GrpcClient(server.endpoint())) {
                assertThat(readAll(client)).isTrue();
                overwritePages();
                Await.until(() -> "a read that meets the damage", () -> !readAll(client));
            }
            assertThat(server.exitStatus()).isEqualTo(1);
            assertThat(server.log())
                    .contains("stopping this member after a fatal error")
                    .containsPattern("file \\S+/data is damaged at position \\d+: .* replace this member");
        }
    }

    private static void fill(GrpcClient client) {
        for (int row = 0; row < ROWS; row += ROWS_PER_CALL) {
            RequestOp[] puts = new RequestOp[ROWS_PER_CALL];
            for (int i = 0; i < ROWS_PER_CALL; i++) {
                puts[i] = Requests.op(Requests.put(key(row + i), value(row + i)));
            }
            client.kv().txn(Requests.txn(puts).build());
        }
    }

    /** False once the member answers no more; whatever it answers must be right. */
    private static boolean readAll(GrpcClient client) {
        try {
            for (int row = 0; row < ROWS; row += ROWS_PER_CALL) {
                RangeResponse answer = client.kv()
                        .range(Requests.range(key(row), key(row + ROWS_PER_CALL))
                                .setSortOrder(SortOrder.ASCEND)
                                .build());
                assertThat(answer.getKvsCount()).isEqualTo(ROWS_PER_CALL);
                for (int i = 0; i < ROWS_PER_CALL; i++) {
                    KeyValue pair = answer.getKvs(i);
                    assertThat(pair.getKey()).isEqualTo(bytes(key(row + i)));
                    assertThat(pair.getValue()).isEqualTo(bytes(value(row + i)));
                }
            }
            return true;
        } catch (StatusRuntimeException ended) {
            return false;
        }
    }

    private static String key(int row) {
        return "row/%06d".formatted(row);
    }

    private static String value(int row) {
        return Integer.toString(row, 36).repeat(VALUE_BYTES / 4);
    }

    private void overwritePages() throws IOException {
        List<Path> found;
        try (Stream<Path> paths = Files.walk(directory)) {
            found = paths.filter(path -> path.endsWith("data") && Files.isRegularFile(path))
                    .toList();
        }
        assertThat(found).hasSize(1);
        Random random = new Random(1);
        byte[] other = new byte[PAGE_BYTES];
        random.nextBytes(other);
        try (RandomAccessFile file = new RandomAccessFile(found.get(0).toFile(), "rw")) {
            long pages = (long) ROWS * VALUE_BYTES / PAGE_BYTES;
            for (int i = 0; i < DAMAGED_PAGES; i++) {
                file.seek((pages / 4 + random.nextInt((int) pages / 2)) * PAGE_BYTES);
                file.write(other);
            }
        }
    }
}
