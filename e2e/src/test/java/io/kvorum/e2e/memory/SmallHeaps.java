package io.kvorum.e2e.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.e2e.GrpcClient;
import io.kvorum.server.process.ChosenParts;
import io.kvorum.server.process.ServerProcess;
import io.kvorum.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Members that reach their memory limit before their quota. */
final class SmallHeaps {
    static final String ADVICE = "delete keys and compact again";

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int KEY_BYTES = 4_000;
    private static final int KEYS_PER_TRANSACTION = 64;

    private SmallHeaps() {}

    /** Puts long random keys below {@code k/f/} until the memory limit refuses them. */
    static void fill(GrpcClient client, Random random) {
        byte[] suffix = new byte[KEY_BYTES];
        while (true) {
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (int i = 0; i < KEYS_PER_TRANSACTION; i++) {
                random.nextBytes(suffix);
                puts.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(GrpcClient.bytes("k/f/").concat(ByteString.copyFrom(suffix)));
            }
            try {
                client.kv().txn(puts.build());
            } catch (StatusRuntimeException failure) {
                if (String.valueOf(failure.getMessage()).contains(ADVICE)) {
                    return;
                }
                throw failure;
            }
        }
    }

    /** Follows the {@link #ADVICE}, and requires that the member accepts writes. */
    static void emptyAndWrite(GrpcClient client, ManyKeys keys) {
        long revision = client.kv()
                .withDeadlineAfter(TIMEOUT)
                .deleteRange(keys.deletion().build())
                .getHeader()
                .getRevision();
        try {
            client.kv()
                    .withDeadlineAfter(TIMEOUT)
                    .compact(CompactionRequest.newBuilder()
                            .setRevision(revision)
                            .setPhysical(true)
                            .build());
        } catch (StatusRuntimeException failure) {
            // There may have been nothing to delete since the last compaction.
            assertThat(failure).hasMessageContaining("has been compacted");
        }
        Await.until(
                TIMEOUT,
                () -> "the member has room",
                () -> client.maintenance()
                        .status(StatusRequest.getDefaultInstance())
                        .getErrorsList()
                        .isEmpty());
        keys.put(client, 1_000);
    }

    static ServerProcess start(Path directory, String storage, int heapMebibytes, String... javaOptions) {
        return ServerProcess.in(directory, flags(storage))
                .variable(
                        "KVORUM_JAVA_OPTS",
                        LargeRevisionsIT.javaOptions(heapMebibytes) + " " + String.join(" ", javaOptions))
                .start();
    }

    private static String[] flags(String storage) {
        List<String> flags = new ArrayList<>(List.of("--storage=" + storage, "--quota-backend-bytes=8589934592"));
        if (storage.equals("memory")) {
            flags.add("--wal=memory");
        } else if (storage.equals("rocksdb")) {
            flags.add("--plugin-dir="
                    + ChosenParts.pluginFolder("storage", storage).orElseThrow());
        }
        return flags.toArray(String[]::new);
    }
}
