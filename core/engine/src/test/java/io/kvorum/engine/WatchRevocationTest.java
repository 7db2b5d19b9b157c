package io.kvorum.engine;

import static io.kvorum.engine.EngineWorld.bytes;
import static io.kvorum.engine.KeyCalls.putting;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Auth;
import io.kvorum.api.Kv;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.spi.auth.Credential;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A watcher gets nothing that was written after its caller lost the permission. */
class WatchRevocationTest {
    private static final String DENIED = "rpc error: code = PermissionDenied desc = etcdserver: permission denied";

    private final OutsideWorld world = new OutsideWorld().withAuthenticators();
    private final EngineWorld engines = world.engines;
    private final StreamAnswers<WatchAnswer> responses = new StreamAnswers<>();
    private final RequestContext root = world.users.as("root");

    @Test
    void aRevocationCancelsOnlyTheWatchersThatItCovers() {
        engines.call(
                world.users.auth()::roleGrantPermission,
                UsersWorld.permission("r", Permission.Type.READ, "x", "y"),
                root);
        watch(world.users.as("local"), "a", "x");
        put("a", "before");

        // Member 1 applies the revocation and the writes as one batch.
        engines.node(1).consensus().delivering = false;
        engines.call(
                engines.node(2).service(Auth.class)::roleRevokePermission,
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole("r")
                        .setKey(bytes("a"))
                        .setRangeEnd(bytes("b"))
                        .build(),
                root);
        put("a", "after");
        engines.node(1).consensus().delivering = true;
        put("x", "allowed");

        assertThat(values()).containsExactly("before", "allowed");
        assertThat(cancelReasons()).containsExactly(DENIED);
        assertThat(responses.failure).isNull();
    }

    @Test
    void aSlowWatcherOfADeletedUserDoesNotCatchUp() {
        watch(world.users.as("local"), "a");
        responses.room = responses.elements.size();

        engines.call(
                world.users.auth()::userDelete,
                AuthUserDeleteRequest.newBuilder().setName("local").build(),
                root);
        engines.run(Duration.ofSeconds(1));
        put("a", "after");
        responses.read(Integer.MAX_VALUE);
        engines.run(Duration.ofSeconds(1));

        assertThat(values()).isEmpty();
        assertThat(cancelReasons()).containsExactly(DENIED);
    }

    @Test
    void aWatcherOutlivesTheTokenOfALocalUser() {
        watch(world.users.as("local"), "a");
        engines.run(Duration.ofMinutes(6));

        RequestContext admin = world.users.as("root");
        engines.call(
                world.users.auth()::roleGrantPermission,
                UsersWorld.permission("r", Permission.Type.READ, "x", "y"),
                admin);
        world.put(admin, "a");
        engines.run(Duration.ofSeconds(1));

        assertThat(values()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theStreamOfAnExpiredIdentityEndsSoThatClientsReconnect(boolean byPassword) {
        world.accepted.put(new Credential.Password("alice", "right"), world.identity("alice", false, "r"));
        watch(byPassword ? world.login("alice", "right") : world.alice(), "a");
        engines.run(OutsideWorld.LIFETIME.minusSeconds(10));
        assertThat(responses.failure).isNull();

        engines.run(Duration.ofSeconds(12));

        assertThat(responses.failure.status()).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(responses.failure).hasMessageContaining("expired");
    }

    @Test
    void enablingAuthenticationEndsAnonymousStreams() {
        engines.call(world.users.auth()::authDisable, AuthDisableRequest.getDefaultInstance(), root);
        watch(RequestContext.background(Runnable::run), "a");

        world.users.enable();
        engines.run(Duration.ofSeconds(1));

        assertThat(responses.failure.status()).isEqualTo(StatusCode.UNAVAILABLE);
    }

    private void watch(RequestContext caller, String... keys) {
        WatchStream stream = world.service(Watch.class).open(caller, responses);
        for (String key : keys) {
            stream.request(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes(key)))
                    .build());
        }
        engines.run(Duration.ofSeconds(1));
        assertThat(cancelReasons()).isEmpty();
    }

    private void put(String key, String value) {
        engines.call(engines.node(2).service(Kv.class)::put, putting(key, value).build(), root);
        engines.run(Duration.ofSeconds(1));
    }

    private List<String> values() {
        return responses.elements.stream()
                .flatMap(response -> response.toMessage().getEventsList().stream())
                .map(event -> event.getKv().getValue().toStringUtf8())
                .toList();
    }

    private List<String> cancelReasons() {
        return responses.elements.stream()
                .filter(WatchAnswer::canceled)
                .map(WatchAnswer::cancelReason)
                .toList();
    }
}
