package io.kvorum.e2e.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.OrdinaryClient;
import io.kvorum.e2e.fixtures.RawHttp2;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients that want more memory than there is, on purpose or not: others go on meanwhile, and afterwards all of it is there
 * again.
 */
public class ClientMemoryIT {
    private static final int MEBIBYTE = 1 << 20;
    private static final int LARGE_VALUES = 12;
    private static final ByteString LARGE_END = GrpcClient.bytes("large0");
    private static final long HANG_UP_SECONDS = 90;

    /** Whoever asks for the metrics may have some himself. */
    private static final long SMALL_BYTES = 64 * 1024;

    @TempDir
    static Path directory;

    private static ServerProcess server;
    private static GrpcClient client;
    private OrdinaryClient beside;

    @BeforeAll
    static void start() {
        server = ServerProcess.in(directory, "--client-memory-bytes=" + 32 * MEBIBYTE)
                .start();
        client = new GrpcClient(server.endpoint());
        for (int i = 0; i < LARGE_VALUES; i++) {
            client.kv().put(large(i));
        }
    }

    private static PutRequest large(int number) {
        return PutRequest.newBuilder()
                .setKey(GrpcClient.bytes("large/" + number))
                .setValue(ByteString.copyFrom(new byte[MEBIBYTE]))
                .build();
    }

    private static RangeRequest everythingLarge() {
        return RangeRequest.newBuilder()
                .setKey(GrpcClient.bytes("large/"))
                .setRangeEnd(LARGE_END)
                .build();
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    @BeforeEach
    void othersWork() throws InterruptedException {
        beside = new OrdinaryClient(server.endpoint());
    }

    @AfterEach
    void allMemoryIsThereAgain() throws Exception {
        beside.close();
        Await.until(() -> "clients still have " + taken() + " bytes", () -> taken() < SMALL_BYTES);
        assertThat(readUntilItIsOurTurn()).isEqualTo(LARGE_VALUES);
        assertThat(server.log()).doesNotContain("Exception").doesNotContain("OutOfMemory");
    }

    private static long taken() {
        return Http.metric(server.endpoint(), "kvorum_client_memory_bytes");
    }

    @Test
    void largeReadsTakeTurns() {
        List<CompletableFuture<Integer>> readers = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            readers.add(CompletableFuture.supplyAsync(
                    ClientMemoryIT::readUntilItIsOurTurn, task -> new Thread(task).start()));
        }
        assertThat(readers).allSatisfy(reader -> assertThat(reader.join()).isEqualTo(LARGE_VALUES));
    }

    /** On a slow machine somebody may wait for longer than the server lets him. */
    private static int readUntilItIsOurTurn() {
        try (GrpcClient reader = new GrpcClient(server.endpoint())) {
            while (true) {
                try {
                    return reader.kv().range(everythingLarge()).getKvsCount();
                } catch (StatusRuntimeException refusal) {
                    assertThat(refusal).hasMessageContaining("too many requests");
                }
            }
        }
    }

    @Test
    void whoDoesNotTakeAnAnswerThatOthersWaitForIsHungUpOn() throws Exception {
        try (RawHttp2 first = new RawHttp2(server.endpoint(), 0);
                RawHttp2 second = new RawHttp2(server.endpoint(), 0)) {
            first.call("KV/Range", everythingLarge());
            first.flush();
            Await.until(() -> "no answer was collected", () -> taken() > LARGE_VALUES * MEBIBYTE);
            second.call("KV/Range", everythingLarge());
            second.flush();
            assertThat(first.isHungUpWithin(HANG_UP_SECONDS)).isTrue();
        }
    }

    @Test
    void requestsWithoutTheirLastByteGiveWay() throws Exception {
        byte[] request = RawHttp2.message(large(0).toByteArray());
        byte[] most = Arrays.copyOf(request, request.length - 1);
        try (RawHttp2 attacker = new RawHttp2(server.endpoint(), 65_535)) {
            for (int i = 0; i < 90; i++) {
                attacker.data(attacker.open("KV/Put"), most, false);
            }
            givesWay(attacker);
        }
    }

    @Test
    void lengthsThatLieGiveWay() throws Exception {
        try (RawHttp2 attacker = new RawHttp2(server.endpoint(), 65_535)) {
            for (int length : new int[] {-1, Integer.MAX_VALUE, 15 * MEBIBYTE}) {
                attacker.data(attacker.open("KV/Put"), RawHttp2.message(length, new byte[100]), false);
            }
            for (int i = 0; i < 300; i++) {
                attacker.data(attacker.open("KV/Put"), RawHttp2.message(MEBIBYTE, new byte[100]), false);
            }
            givesWay(attacker);
        }
    }

    /** As long as nobody wants the memory he may keep it. */
    private static void givesWay(RawHttp2 attacker) throws Exception {
        attacker.flush();
        Await.until(() -> "nothing was kept for the attacker", () -> taken() > 20 * MEBIBYTE);
        assertThat(readUntilItIsOurTurn()).isEqualTo(LARGE_VALUES);
        assertThat(attacker.isHungUpWithin(HANG_UP_SECONDS)).isTrue();
    }

    @Test
    void watchersThatReadNothingCostABoundedAmount() throws Exception {
        List<RawHttp2> attackers = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            RawHttp2 attacker = new RawHttp2(server.endpoint(), 0);
            attackers.add(attacker);
            for (int j = 0; j < 40; j++) {
                WatchCreateRequest create = WatchCreateRequest.newBuilder()
                        .setKey(GrpcClient.bytes("large/" + j % LARGE_VALUES))
                        .setStartRevision(1)
                        .build();
                WatchRequest request =
                        WatchRequest.newBuilder().setCreateRequest(create).build();
                attacker.data(attacker.open("Watch/Watch"), RawHttp2.message(request.toByteArray()), false);
            }
            attacker.flush();
        }
        for (RawHttp2 attacker : attackers) {
            assertThat(attacker.isHungUpWithin(HANG_UP_SECONDS)).isTrue();
            attacker.close();
        }
    }
}
