package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.client.Conversation;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.TlsOptions;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class MemberClientTest {
    private final Kvorum.Builder builder = Kvorum.embedded().inMemory().port(0);

    @Test
    void isSharedAndClosedWithTheServer() throws InterruptedException {
        Kvorum server = builder.clientOptions(TestTimeouts::extend).start();
        Ownership lock;
        try (server) {
            assertThat(server.client()).isSameAs(server.client());
            lock = DistributedLock.of(server.client(), "lock")
                    .withTtl(Duration.ofDays(1))
                    .lock();
            assertThat(lock.isHeld()).isTrue();
        }
        // An open client would keep reconnecting until the lease expires.
        assertThat(lock.lost()).succeedsWithin(Duration.ofMinutes(1));
        assertThat(server.stopped()).isCompleted();
        assertThatThrownBy(server::client).hasMessage("the embedded server is closed");
    }

    @Test
    void needsOptionsForTls() {
        builder.setting("listen-client-urls", "https://127.0.0.1:0").setting("auto-tls", "true");
        try (Kvorum server = builder.start()) {
            assertThatThrownBy(server::client).hasMessageContainingAll("only with TLS", "clientOptions");
        }
        builder.clientOptions(
                client -> TestTimeouts.extend(client).tls(TlsOptions.usual().withoutVerification()));
        try (Kvorum server = builder.start()) {
            assertThat(server.client().put("key", "value")).isEqualTo(2);
        }
    }

    @Test
    void logsInOnceAuthenticationIsEnabled() {
        builder.setting("bcrypt-cost", "4")
                .clientOptions(client -> TestTimeouts.extend(client).user("root", "secret"));
        try (Kvorum server = builder.start()) {
            EtcdClient client = server.client();
            client.auth()
                    .userAdd(AuthUserAddRequest.newBuilder()
                            .setName("root")
                            .setPassword("secret")
                            .build());
            client.auth()
                    .userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                            .setUser("root")
                            .setRole("root")
                            .build());
            client.auth().authEnable(AuthEnableRequest.getDefaultInstance());
            assertThat(client.put("key", "value")).isEqualTo(2);
        }
    }

    @Test
    void needsGrpc() {
        try (Kvorum server = builder.setting("client-transports", "http").start()) {
            assertThatThrownBy(server::client).hasMessageContaining("kvorum-transport-grpc");
        }
    }

    @Test
    void failsWithTheReasonWhenTheMemberHalts(@TempDir Path directory) throws Exception {
        try (Kvorum server = Kvorum.embedded()
                .clientOptions(TestTimeouts::extend)
                .dataDirectory(directory.resolve("data"))
                .port(0)
                .start()) {
            DistributedLock lock = DistributedLock.of(server.client(), "lock").withTtl(Duration.ofDays(1));
            Ownership held = lock.lock();
            List<CompletableFuture<?>> waiting =
                    List.of(server.stopped(), lock.lockAsync(), server.client().async(() -> lock.lock()));

            Files.move(directory.resolve("data"), directory.resolve("moved"));

            for (CompletableFuture<?> future : waiting) {
                assertThat(future)
                        .failsWithin(Duration.ofMinutes(1))
                        .withThrowableThat()
                        .withMessageContainingAll(
                                "the embedded member has stopped",
                                directory.resolve("data").toString());
            }
            assertThat(held.lost()).succeedsWithin(Duration.ofMinutes(1));
            assertThatThrownBy(() -> server.client().get("key"))
                    .hasMessageContaining("the embedded member has stopped");
        }
    }

    @Test
    void aHaltIsReportedIfTheApplicationClosesAsSoonAsACallFails(@TempDir Path directory) throws Exception {
        Kvorum server = Kvorum.embedded()
                .clientOptions(TestTimeouts::extend)
                .dataDirectory(directory.resolve("data"))
                .port(0)
                .start();
        try (server) {
            Conversation<WatchResponse> call =
                    server.client().methods().converse("etcdserverpb.Watch/Watch", WatchResponse.parser());
            CompletableFuture<?> response = CompletableFuture.supplyAsync(call::next);
            Files.move(directory.resolve("data"), directory.resolve("moved"));
            assertThat(response).failsWithin(Duration.ofMinutes(1));
        }
        assertThatThrownBy(() -> server.stopped().getNow(null))
                .hasMessageContaining(directory.resolve("data").toString());
    }
}
