package io.kvorum.e2e.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.GrpcClient;
import io.kvorum.server.process.ChosenParts;
import io.kvorum.server.process.ServerProcess;
import io.kvorum.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Parallel large requests and kills never exhaust a heap of 256 MiB. {@code kvorum.large.kills} sets the length: a kill follows every 40 s
 * on average.
 */
final class RandomLargeRequestsIT {
    private static final long SEED = Long.getLong("kvorum.large.seed", 1);
    private static final int KILLS = Integer.getInteger("kvorum.large.kills", 1);
    private static final int CLIENTS = 4;

    @ParameterizedTest
    @ValueSource(strings = {"mapdb", "rocksdb"})
    @Timeout(7_200)
    void theMemberServesAndRestarts(String storage, @TempDir Path directory) {
        List<String> flags = new ArrayList<>(List.of("--storage=" + storage, "--quota-backend-bytes=8589934592"));
        if (storage.equals("rocksdb")) {
            flags.add("--plugin-dir="
                    + ChosenParts.pluginFolder("storage", storage).orElseThrow());
        }
        Random random = new Random(SEED);
        Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();
        for (int start = 0; start <= KILLS; start++) {
            try (ServerProcess server = ServerProcess.in(directory, flags.toArray(String[]::new))
                            .variable("KVORUM_JAVA_OPTS", LargeRevisionsIT.javaOptions(256))
                            .start();
                    GrpcClient client = new GrpcClient(server.endpoint())) {
                client.get("serving");
                if (start < KILLS) {
                    loadAndKill(server, random, outcomes);
                    System.out.println(storage + " after " + (start + 1) + " kills: " + outcomes);
                }
            }
        }
        assertThat(outcomes).containsKeys("put: OK", "delete: OK");
    }

    private static void loadAndKill(ServerProcess server, Random random, Map<String, Integer> outcomes) {
        AtomicBoolean running = new AtomicBoolean(true);
        List<CompletableFuture<Void>> clients = IntStream.range(0, CLIENTS)
                .mapToObj(number -> new LargeRequests(server.endpoint(), random.nextLong()))
                .map(requests -> CompletableFuture.runAsync(
                        () -> requests.sendWhile(running::get, outcome -> outcomes.merge(outcome, 1, Integer::sum)),
                        task -> new Thread(task).start()))
                .toList();
        boolean exited = Await.holdsWithin(Duration.ofSeconds(20 + random.nextInt(41)), () -> !server.isAlive());
        running.set(false);
        server.kill();
        clients.forEach(CompletableFuture::join);
        assertThat(exited).as(server::log).isFalse();
        assertThat(server.log()).doesNotContain("OutOfMemoryError", "OutOfDirectMemoryError");
    }
}
