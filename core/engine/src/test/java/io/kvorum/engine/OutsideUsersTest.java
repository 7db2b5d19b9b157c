package io.kvorum.engine;

import static io.kvorum.engine.EngineWorld.bytes;
import static io.kvorum.engine.UsersTest.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Auth;
import io.kvorum.api.Election;
import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Lease;
import io.kvorum.api.Lock;
import io.kvorum.api.Maintenance;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGetRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.AuthUserGetRequest;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.spi.auth.Credential;
import io.kvorum.tck.certificate.TestAuthority;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What users from an authenticator may do. */
class OutsideUsersTest {
    private final OutsideWorld world = new OutsideWorld().withAuthenticators();
    private final EngineWorld engines = world.engines;

    @Test
    void membersWithoutTheAuthenticatorApplyAndReplayItsRoles() {
        RequestContext alice = world.alice();
        world.put(alice, "a");
        refused(() -> world.put(alice, "b"), ErrorCode.PERMISSION_DENIED);
        assertThat(world.count(1, alice, "a")).isOne();
        refused(() -> world.count(1, alice, "b"), ErrorCode.PERMISSION_DENIED);

        world.restart(1);

        RequestContext root = world.users.as("root");
        for (int member = 1; member <= 3; member++) {
            assertThat(world.count(member, root, "a")).isOne();
            assertThat(world.count(member, root, "b")).isZero();
        }
        refused(() -> world.put(alice, "a"), ErrorCode.INVALID_AUTH_TOKEN);
    }

    @Test
    void theNameOfALocalUserOrOfTheRootRoleGrantsNothing() {
        RequestContext named = world.as(world.identity("root", false, "root"));
        Auth auth = world.users.auth();

        refused(() -> world.put(named, "a"), ErrorCode.PERMISSION_DENIED);
        refused(
                () -> engines.call(
                        auth::userGet,
                        AuthUserGetRequest.newBuilder().setName("root").build(),
                        named),
                ErrorCode.PERMISSION_DENIED);
        refused(
                () -> engines.call(
                        auth::userChangePassword,
                        AuthUserChangePasswordRequest.newBuilder()
                                .setName("root")
                                .setPassword("x")
                                .build(),
                        named),
                ErrorCode.PERMISSION_DENIED);
        assertThat(engines.node(1).engine().userOf(named)).isEqualTo("test:root");

        engines.call(
                auth::userAdd,
                AuthUserAddRequest.newBuilder().setName("test:root").build(),
                world.users.as("root"));
        refused(() -> world.put(named, "a"), ErrorCode.INVALID_AUTH_TOKEN);
    }

    @Test
    void maintenanceNeedsAnExplicitRoot() {
        Maintenance maintenance = world.service(Maintenance.class);
        RequestContext alice = world.alice();
        RequestContext admin = world.as(world.identity("admin", true));

        engines.call(maintenance::status, StatusRequest.getDefaultInstance(), alice);
        engines.call(
                world.users.auth()::roleGet,
                AuthRoleGetRequest.newBuilder().setRole("r").build(),
                alice);
        refused(
                () -> engines.call(maintenance::hash, HashRequest.getDefaultInstance(), alice),
                ErrorCode.PERMISSION_DENIED);
        engines.call(maintenance::hash, HashRequest.getDefaultInstance(), admin);
        engines.call(
                world.users.auth()::roleAdd,
                AuthRoleAddRequest.newBuilder().setName("new").build(),
                admin);
    }

    @Test
    void newWatchersNeedAnUnexpiredIdentityAndACurrentPermission() {
        StreamAnswers<WatchAnswer> responses = new StreamAnswers<>();
        WatchStream stream = world.service(Watch.class).open(world.alice(), responses);

        assertThat(watch(stream, responses, "a")).isEmpty();
        assertThat(watch(stream, responses, "b")).contains("permission denied");
        engines.run(Duration.ofSeconds(30));
        assertThat(watch(stream, responses, "a")).isEmpty();
        engines.call(
                world.users.auth()::roleDelete,
                AuthRoleDeleteRequest.newBuilder().setRole("r").build(),
                world.users.as("root"));
        assertThat(watch(stream, responses, "a")).contains("permission denied");
        engines.run(OutsideWorld.LIFETIME);
        assertThat(watch(stream, responses, "a")).contains("invalid auth token");
    }

    /** Creates a watcher, and returns why it was cancelled. */
    private String watch(WatchStream stream, StreamAnswers<WatchAnswer> responses, String key) {
        responses.elements.clear();
        stream.request(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes(key)))
                .build());
        engines.run(Duration.ofSeconds(1));
        return responses.elements.get(0).toMessage().getCancelReason();
    }

    @Test
    void leasesLocksAndElectionsUseTheRolesUntilTheIdentityExpires() {
        RequestContext alice = world.alice();
        Lease lease = world.service(Lease.class);
        Lock lock = world.service(Lock.class);
        engines.call(
                lease::grant,
                LeaseGrantRequest.newBuilder().setID(7).setTTL(1_000).build(),
                alice);
        engines.call(
                lock::lock,
                LockRequest.newBuilder().setName(bytes("a1")).setLease(7).build(),
                alice);
        engines.call(
                world.service(Election.class)::campaign,
                CampaignRequest.newBuilder().setName(bytes("a2")).setLease(7).build(),
                alice);
        assertThatThrownBy(() -> engines.call(
                        lock::lock,
                        LockRequest.newBuilder().setName(bytes("b")).setLease(7).build(),
                        alice))
                .hasMessageContaining("permission denied");
        RequestContext namesake = world.as(world.identity("alice", false));
        refused(
                () -> engines.call(
                        lease::revoke, LeaseRevokeRequest.newBuilder().setID(7).build(), namesake),
                ErrorCode.PERMISSION_DENIED);

        StreamAnswers<LeaseKeepAliveResponse> renewals = new StreamAnswers<>();
        KeepAliveStream stream = lease.keepAlive(alice, renewals);
        LeaseKeepAliveRequest renewal =
                LeaseKeepAliveRequest.newBuilder().setID(7).build();
        stream.request(renewal);
        engines.run(OutsideWorld.LIFETIME);
        stream.request(renewal);
        engines.run(Duration.ofSeconds(1));

        assertThat(renewals.elements).extracting(LeaseKeepAliveResponse::getTTL).containsExactly(1_000L);
        assertThat(renewals.failure.code()).contains(ErrorCode.INVALID_AUTH_TOKEN);
    }

    @Test
    void aPasswordLoginIsValidOnEveryMemberUntilTheIdentityExpires() {
        world.accepted.put(new Credential.Password("alice", "right"), world.identity("alice", false, "r"));
        refused(() -> world.login("alice", "wrong"), ErrorCode.AUTH_FAILED);

        RequestContext alice = world.login("alice", "right");

        world.put(alice, "a");
        assertThat(world.count(2, alice, "a")).isOne();
        refused(() -> world.count(2, alice, "b"), ErrorCode.PERMISSION_DENIED);
        assertThat(engines.node(2).engine().userOf(alice)).isEqualTo("test:alice");
        engines.run(OutsideWorld.LIFETIME);
        RequestContext extended =
                UsersWorld.withToken(alice.token().orElseThrow().replace(".", "0."));
        refused(() -> world.count(2, extended, "a"), ErrorCode.INVALID_AUTH_TOKEN);
        refused(() -> world.count(2, alice, "a"), ErrorCode.INVALID_AUTH_TOKEN);
        refused(() -> world.login("alice", "right"), ErrorCode.AUTH_FAILED);
    }

    @Test
    void credentialsOfLocalUsersNeverReachAnAuthenticator() {
        refused(() -> world.login("local", "wrong"), ErrorCode.AUTH_FAILED);
        world.put(world.users.as("local"), "a");
        world.put(certified("local", false), "a");

        assertThat(world.seen).isEmpty();
    }

    @Test
    void aCertificateIdentifiesAUserExceptAtTheGateway() {
        world.first = credential -> CompletableFuture.completedFuture(Optional.of(world.identity("alice", false, "r"))
                .filter(identity -> credential instanceof Credential.Certificate));

        world.put(certified("alice", false), "a");
        refused(() -> world.put(certified("alice", true), "a"), ErrorCode.USER_EMPTY);
    }

    private static RequestContext certified(String name, boolean gateway) {
        X509Certificate certificate = new TestAuthority("ca").issue(name).certificate();
        return new PlainCall() {
            @Override
            public List<X509Certificate> certificateChain() {
                return List.of(certificate);
            }

            @Override
            public boolean gateway() {
                return gateway;
            }
        };
    }

    @Test
    void aTokenIsVerifiedAgainAfterTenSeconds() {
        RequestContext alice = world.alice();
        world.put(alice, "a");
        world.accepted.clear();
        world.put(alice, "a");
        assertThat(world.seen).hasSize(1);

        engines.run(Duration.ofSeconds(10));

        refused(() -> world.put(alice, "a"), ErrorCode.INVALID_AUTH_TOKEN);
    }

    @Test
    void theUserIsKnownBeforeItsFirstCall() {
        Engine engine = engines.node(1).engine();
        RequestContext alice = world.alice();

        String user = engines.<String, String>call(
                (context, unused, reply) ->
                        engine.authenticate(context, () -> reply.complete(engine.userOf(context)), reply::fail),
                "",
                alice);

        assertThat(user).isEqualTo("test:alice");
    }
}
