package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cost of held locks. */
@Tag("slow")
final class ManyLocksTest {
    private static final int LOCKS = Integer.getInteger("kvorum.recipes.locks", 2_000);

    /** The member refuses further streams, so a stream for each lock would never get them all. */
    @Test
    void locksShareThreadsAndStreams() {
        try (Kvorum server = Kvorum.embedded()
                        .inMemory()
                        .port(0)
                        .setting("max-concurrent-streams", "16")
                        .start();
                EtcdClient client = Checks.client(server.clientEndpoint())) {
            Set<Thread> before = Thread.getAllStackTraces().keySet();
            List<CompletableFuture<Ownership>> requested = IntStream.range(0, LOCKS)
                    .mapToObj(number -> DistributedLock.of(client, "locks/" + number)
                            .withTtl(LONG_TTL)
                            .lockAsync())
                    .toList();
            result(CompletableFuture.allOf(requested.toArray(CompletableFuture<?>[]::new)));
            List<Ownership> held =
                    requested.stream().map(CompletableFuture::join).toList();

            Await.until(
                    () -> "at most 10 threads, not " + clientThreads(before),
                    () -> clientThreads(before).size() <= 10);
            assertThat(held).allMatch(Ownership::isHeld);

            Keys.strings(client).deletePrefix("locks/");
            result(CompletableFuture.allOf(held.stream().map(Ownership::lost).toArray(CompletableFuture<?>[]::new)));
        }
    }

    private static List<String> clientThreads(Set<Thread> except) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !except.contains(thread))
                .map(Thread::getName)
                .filter(name -> name.startsWith("etcd-client"))
                .toList();
    }
}
