package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LIMIT;
import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.awaitQueue;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jsonwebtoken.Jwts;
import io.jsonwebtoken.security.Jwks;
import io.kvorum.client.ClientBuilder;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.Candidacy;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.LeaderElection;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.client.recipe.ServiceRegistry;
import io.kvorum.client.recipe.Subscription;
import io.kvorum.client.recipe.WatchedCache;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipes with short-lived tokens from an outside issuer. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // set before each test
final class ExpiringTokensTest {
    private final KeyPair key = Jwts.SIG.ES256.keyPair().build();
    private TestCluster cluster;

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws IOException {
        Path jwks = Files.writeString(
                directory.resolve("jwks.json"),
                "{\"keys\":[" + Jwks.json(Jwks.builder().key(key.getPublic()).build()) + "]}");
        cluster = TestCluster.of(1)
                .user("local", "secret")
                .setting("token-login-issuer", "issuer")
                .setting("token-login-audience", "kvorum")
                .setting("token-login-jwks", jwks.toString())
                .setting("token-login-roles", "operators=root")
                .start();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String token(long seconds) {
        return Jwts.builder()
                .issuer("issuer")
                .subject("app")
                .claim("aud", "kvorum")
                .claim("exp", Instant.now().getEpochSecond() + seconds)
                .claim("groups", List.of("operators"))
                .signWith(key.getPrivate())
                .compact();
    }

    private ClientBuilder builder() {
        return EtcdClient.to(List.of(cluster.endpoints())).timeout(LIMIT);
    }

    /** The tokens expire, and for a while the supplier has no valid one. Each recipe needs a request in that time. */
    @Test
    void recipesContinueWithTheNextToken() throws InterruptedException {
        AtomicInteger lifetime = new AtomicInteger(3);
        AtomicInteger expiredTokens = new AtomicInteger();
        Keys<String, String> admin = Keys.strings(cluster.client());
        try (EtcdClient client = builder()
                        .tokenSupplier(() -> {
                            int seconds = lifetime.get();
                            expiredTokens.addAndGet(seconds < 0 ? 1 : 0);
                            return token(seconds);
                        })
                        .build();
                Ownership held =
                        DistributedLock.of(client, "lock").withTtl(LONG_TTL).lock();
                Subscription registration =
                        ServiceRegistry.of(client, "service").withTtl(LONG_TTL).register("one", "");
                Candidacy candidacy =
                        LeaderElection.of(client, "election").withTtl(LONG_TTL).join("ann", term -> {}, () -> {});
                WatchedCache<String, String> cache = WatchedCache.of(Keys.strings(client), "app/")
                        .maxStaleness(Duration.ofSeconds(2))
                        .start()) {
            Await.until(() -> "the election", candidacy::isLeader);
            lifetime.set(-1);
            Await.until(() -> "the token to expire", () -> expiredTokens.get() > 0);
            admin.deletePrefix("election/");
            admin.deletePrefix("service/");
            CompletableFuture<Ownership> waiter =
                    DistributedLock.of(client, "other").withTtl(LONG_TTL).lockAsync();
            Await.until(() -> "more attempts", () -> expiredTokens.get() > 30);
            assertThatThrownBy(() -> client.get("a")).hasMessageContaining("invalid auth token");

            lifetime.set(3_600);
            admin.put("app/a", "1");
            Await.until(() -> "the cache", () -> cache.get("app/a").isPresent() && !cache.isStale());
            awaitQueue(cluster.client(), "service", 1);
            awaitQueue(cluster.client(), "election", 1);
            assertThat(held.isHeld()).isTrue();
            // Its watch needs a stream with the new token.
            admin.deletePrefix(result(waiter).key());
            result(result(waiter).lost());
        }
    }

    @Test
    void aTokenFileIsReadAgainAndAPasswordIsSuppliedAgain() throws IOException {
        Path file = directory.resolve("token");
        try (EtcdClient fromFile = builder().tokenFile(file).build();
                EtcdClient loggingIn =
                        builder().passwordSupplier("any", () -> token(3)).build()) {
            assertThatThrownBy(() -> fromFile.get("a")).hasMessageContaining("cannot read the token file " + file);
            Files.writeString(file, token(-1));
            assertThatThrownBy(() -> DistributedLock.of(fromFile, "lock").lock())
                    .as("a token that has never worked is not retried")
                    .isInstanceOf(EtcdException.class);

            loggingIn.put("a", "1");
            try (KeptLease lease =
                    Await.answer(LIMIT, () -> "a lease", () -> keepWithShortLivedToken(fromFile, file))) {
                String shortLived = Files.readString(file);
                Files.writeString(file, "\uFEFF" + token(3_600) + "\r\n");
                Await.until(() -> "the token to expire", () -> isRejected(shortLived));
                long deadline = System.nanoTime() + lease.remaining().toNanos();
                Await.until(
                        () -> "a renewal with the new token",
                        () -> System.nanoTime() + lease.remaining().toNanos() - deadline > 1_000_000_000);
                assertThat(lease.alive()).isTrue();
            }
            assertThat(loggingIn.get("a")).contains("1");
        }
    }

    /** Empty if the token has expired before its first use, as it can on a busy machine. */
    private Optional<KeptLease> keepWithShortLivedToken(EtcdClient client, Path file) {
        try {
            Files.writeString(file, token(3));
            return Optional.of(client.keep(Duration.ofSeconds(12)));
        } catch (IOException | EtcdException failure) {
            assertThat(failure).hasMessageContaining("invalid auth token");
            return Optional.empty();
        }
    }

    private boolean isRejected(String token) {
        try (EtcdClient client = builder().token(token).build()) {
            client.get("a");
            return false;
        } catch (EtcdException rejected) {
            return true;
        }
    }
}
