package io.kvorum.e2e.client.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.CtlResult;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The mirror starts again after the keys {@code a}, {@code c} and {@code e} were deleted at its source. */
final class MakeMirrorTest {
    private final Kvorum server = Kvorum.embedded().inMemory().port(0).start();
    private final String endpoint = server.clientEndpoint();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @BeforeEach
    void fill() {
        for (String key : "from/b from/d to/a to/b to/c to/e to0 other".split(" ")) {
            server.client().put(key, key.startsWith("from/") ? "new" : "old");
        }
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        server.close();
    }

    private CompletableFuture<CtlResult> mirror(String flags) {
        return CompletableFuture.supplyAsync(() -> CtlResult.run(endpoint, arguments(flags)), threads);
    }

    private String[] arguments(String flags) {
        return ("make-mirror --prefix=from/ " + flags + " " + endpoint).split(" ");
    }

    private String destination() {
        return CtlResult.run(endpoint, "get", "--prefix", "to")
                .out()
                .replace('\n', ' ')
                .strip();
    }

    private void awaitCopy(CompletableFuture<CtlResult> mirror) {
        Await.until(() -> "the copy", () -> mirror.isDone() || destination().contains("to/d"));
    }

    @Test
    void byDefaultItFailsBeforeItWrites() {
        CompletableFuture<CtlResult> mirror = mirror("--dest-prefix=to/");
        awaitCopy(mirror);
        assertThat(destination()).isEqualTo("to/a old to/b old to/c old to/e old to0 old");
        assertThat(mirror.join().status()).isOne();
        assertThat(mirror.join().error()).contains("(3, the first is \"to/a\")", "--extra-keys=delete");
    }

    @Test
    void aDestinationWithoutExtraKeysNeedsNoFlag() {
        for (String key : "a c e".split(" ")) {
            CtlResult.run(endpoint, "del", "to/" + key);
        }
        awaitCopy(mirror("--dest-prefix=to/"));
        assertThat(destination()).isEqualTo("to/b new to/d new to0 old");
    }

    @Test
    void itDeletesOnlyUnderThePrefixWhenTold() {
        awaitCopy(mirror("--dest-prefix=to/ --extra-keys=delete"));
        assertThat(destination()).isEqualTo("to/b new to/d new to0 old");
        assertThat(server.client().get("other")).isPresent();
    }

    @Test
    void itNeverDeletesItsSource() {
        assertThat(mirror("--no-dest-prefix --extra-keys=delete")
                        .orTimeout(60, TimeUnit.SECONDS)
                        .join()
                        .error())
                .contains("would delete the source");
        assertThat(server.client().get("from/b")).isPresent();
    }

    @Test
    void afterACompactionItDoesNotAdviseALaterRevision() {
        CtlResult.run(endpoint, "compaction", Long.toString(server.client().put("other", "new")));

        CtlResult result = mirror("--dest-prefix=to/ --rev=2")
                .orTimeout(60, TimeUnit.SECONDS)
                .join();

        assertThat(result.status()).isOne();
        assertThat(result.error()).contains("without --rev").doesNotContain("later --rev");
    }

    @Test
    void itKeepsThemWhenTold() {
        awaitCopy(mirror("--dest-prefix=to/ --extra-keys=keep"));
        assertThat(destination()).isEqualTo("to/a old to/b new to/c old to/d new to/e old to0 old");
    }

    @Test
    void etcdctlKeepsKeysThatTheSourceNeverHad() {
        awaitCopy(mirrorAsEtcdctl());
        assertThat(destination()).isEqualTo("to/a old to/b new to/c old to/d new to/e old to0 old");
    }

    @Test
    void etcdctlFailsOnKeysThatTheHistoryShowsAsDeleted() {
        for (String key : List.of("from/c", "from/b", "from/never-copied")) {
            server.client().put(key, "deleted");
            CtlResult.run(endpoint, "del", key);
        }
        server.client().put("from/b", "again");

        CompletableFuture<CtlResult> mirror = mirrorAsEtcdctl();
        awaitCopy(mirror);

        assertThat(destination()).isEqualTo("to/a old to/b old to/c old to/e old to0 old");
        assertThat(mirror.join().status()).isOne();
        assertThat(mirror.join().error()).contains("deleted at the source (1, the first is \"to/c\")");
    }

    @Test
    void etcdctlCopiesIfACompactionHasRemovedTheProof() {
        server.client().put("from/c", "deleted");
        CtlResult.run(endpoint, "del", "from/c");
        CtlResult.run(endpoint, "compaction", Long.toString(server.client().put("other", "new")));

        awaitCopy(mirrorAsEtcdctl());

        assertThat(destination()).contains("to/c old to/d new");
    }

    private CompletableFuture<CtlResult> mirrorAsEtcdctl() {
        return CompletableFuture.supplyAsync(
                () -> CtlResult.runAsEtcdctl(endpoint, arguments("--dest-prefix=to/")), threads);
    }
}
