package io.kvorum.e2e.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code bin/kvorum} has garbage collected, on this test's own Java. */
final class HeapIT {
    private static final Path PACKAGED = PackagedServer.HOME;

    private static final int ROWS = 240_000;
    private static final int ROWS_PER_TRANSACTION = 100;
    private static final int UNDER_WAY = 8;
    private static final int KEYS = 2_000;

    /** Of the old generation, and for what was written; a full area of classes is another reason. */
    private static final Pattern COLLECTION =
            Pattern.compile("Pause Full \\((System\\.gc\\(\\)|Allocation Failure)\\)");

    private static final String MARKING = "(Concurrent Start) (System.gc())";

    @TempDir
    Path directory;

    @Test
    @Tag("deep")
    void whatWritesLeaveInTheOldGenerationIsCollectedLongBeforeTheHeapIsFull() throws Exception {
        Path collections = directory.resolve("collections.log");
        try (ServerProcess server = start(1, collections);
                GrpcClient client = new GrpcClient(server.endpoint())) {
            write(client);
            Await.until(
                    () -> "a full collection\n" + text(collections),
                    () -> COLLECTION.matcher(text(collections)).find());
            Await.until(server::log, () -> server.log().contains("collector=serial"));
        }
    }

    @Test
    void onTwoCoresG1CollectsItWithoutAFullCollection() throws Exception {
        Path collections = directory.resolve("collections.log");
        try (ServerProcess server = start(2, collections);
                GrpcClient client = new GrpcClient(server.endpoint())) {
            write(client);
            Await.until(
                    () -> "a marking\n" + text(collections),
                    () -> text(collections).contains(MARKING));

            assertThat(text(collections)).doesNotContain("Pause Full");
            assertThat(server.log()).contains("collector=G1").doesNotContain("starting slowly");
        }
    }

    @Test
    void theVariableSelectsG1ForASmallHeapToo() {
        try (ServerProcess server =
                ServerProcess.in(directory).variable("KVORUM_COLLECTOR", "g1").start()) {
            Await.until(server::log, () -> server.log().contains("using garbage collector"));

            assertThat(server.log()).contains("collector=G1").doesNotContain("KVORUM_COLLECTOR");
        }
    }

    private ServerProcess start(int cores, Path collections) {
        PackagedServer.require();
        return ServerProcess.asShippedIn(PACKAGED, directory)
                .variable("JAVA_HOME", System.getProperty("java.home"))
                .variable(
                        "KVORUM_JAVA_OPTS",
                        "-Xmx2g -XX:TieredStopAtLevel=1 -XX:ActiveProcessorCount=" + cores + " -Xlog:gc:file="
                                + collections)
                .variable("KVORUM_WARM_UP", "0s")
                .start();
    }

    /** The same holds while the member loads a snapshot, whose garbage would otherwise fill the heap. */
    @Test
    void garbageIsCollectedWhileAMemberIsStillStarting() {
        PackagedServer.require();
        Path collections = directory.resolve("collections.log");
        String own = "http://127.0.0.1:" + ServerProcess.freePort();
        String absent = "http://127.0.0.1:" + ServerProcess.freePort();
        try (ServerProcess server = ServerProcess.asShippedIn(PACKAGED, directory)
                .variable("JAVA_HOME", System.getProperty("java.home"))
                .variable("KVORUM_JAVA_OPTS", "-Xlog:gc:file=" + collections)
                .run(List.of(
                        "--name=own",
                        "--listen-client-urls=http://127.0.0.1:0",
                        "--advertise-client-urls=http://127.0.0.1:2379",
                        "--listen-peer-urls=" + own,
                        "--initial-advertise-peer-urls=" + own,
                        "--initial-cluster=own=" + own + ",absent=" + absent))) {
            Await.until(
                    server::log,
                    () -> Files.exists(collections) && text(collections).contains("System.gc()"));

            assertThat(server.log()).doesNotContain("ready to serve client requests");
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static void write(GrpcClient client) throws Exception {
        ByteString value = ByteString.copyFrom(new byte[256]);
        Queue<ListenableFuture<?>> calls = new ArrayDeque<>();
        for (int first = 0; first < ROWS; first += ROWS_PER_TRANSACTION) {
            TxnRequest.Builder transaction = TxnRequest.newBuilder();
            for (int i = first; i < first + ROWS_PER_TRANSACTION; i++) {
                transaction.addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(GrpcClient.bytes("key/" + i % KEYS))
                                .setValue(value)));
            }
            calls.add(client.kvLater().txn(transaction.build()));
            if (calls.size() == UNDER_WAY) {
                calls.remove().get();
            }
        }
        for (ListenableFuture<?> call : calls) {
            call.get();
        }
    }
}
