package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Kv;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.engine.auth.Callers;
import io.kvorum.engine.auth.KnownCaller;
import io.kvorum.engine.call.KnownContext;
import io.kvorum.state.access.Caller;
import io.kvorum.tck.certificate.TestAuthority;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The identities that a member vouches for: those of services, and of their callers. */
final class KnownCallerTest {
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(EngineWorld.bytes("k")).build();
    private static final String SERVICE_USER = "kvorum-service/queue";

    private final UsersWorld world = new UsersWorld(2);
    private final Callers callers = world.engines.node(1).engine().callers();

    private void put(RequestContext context) {
        world.engines.call(world.engines.node(1).service(Kv.class)::put, PUT, context);
    }

    private void assertRefused(RequestContext context, ErrorCode error) {
        assertThatThrownBy(() -> put(context)).hasMessage(error.text());
    }

    @Test
    void svc9_noCredentialIdentifiesTheUserOfAService() {
        world.addUser(SERVICE_USER);
        world.grantRole(SERVICE_USER, "root");
        world.enable();
        X509Certificate certificate =
                new TestAuthority("authority").issue(SERVICE_USER).certificate();

        put(new KnownContext(EngineWorld.CALLER, KnownCaller.ofService("queue", (user, error) -> {})));

        assertThatThrownBy(() -> world.as(SERVICE_USER)).hasMessage(ErrorCode.PASSWORD_FOR_NO_PASSWORD_USER.text());
        assertRefused(
                new PlainCall() {
                    @Override
                    public List<X509Certificate> certificateChain() {
                        return List.of(certificate);
                    }
                },
                ErrorCode.USER_EMPTY);
    }

    @Test
    void svc9_aServiceIsALocalUserInTheLogSoThatOlderMembersApplyItsCommands() {
        world.enable();

        Caller caller = callers.identify(
                new KnownContext(EngineWorld.CALLER, KnownCaller.ofService("queue", (user, error) -> {})));

        assertThat(caller)
                .isEqualTo(new Caller(
                        SERVICE_USER, callers.identify(world.as("root")).authRevision()));
    }

    @Test
    void svc11_aKeptCallerOutlivesAnIdleToken() {
        world.enable();
        RequestContext root = world.as("root");
        RequestContext kept = new KnownContext(root, KnownCaller.keep(callers, root, callers.identify(root)));

        world.engines.run(Duration.ofMinutes(6));

        put(kept);
        assertRefused(root, ErrorCode.INVALID_AUTH_TOKEN);
    }

    @Test
    void svc11_anOutsideUserIsKeptWithItsRolesUntilItExpires() {
        OutsideWorld outside = new OutsideWorld().withAuthenticators();
        Callers known = outside.engines.node(1).engine().callers();
        RequestContext alice = outside.alice();
        outside.put(alice, "a");
        RequestContext kept = new KnownContext(alice, KnownCaller.keep(known, alice, known.identify(alice)));

        outside.put(kept, "a");
        assertThatThrownBy(() -> outside.put(kept, "b")).hasMessage(ErrorCode.PERMISSION_DENIED.text());
        outside.engines.run(OutsideWorld.LIFETIME);
        assertThatThrownBy(() -> outside.put(kept, "a")).hasMessage(ErrorCode.INVALID_AUTH_TOKEN.text());
    }

    @Test
    void svc11_aCallerOfAnOlderRevisionIsNotKept() {
        world.enable();
        RequestContext root = world.as("root");

        assertThat(KnownCaller.keep(
                        callers, root, new Caller("root", callers.identify(root).authRevision() - 1)))
                .isNull();
    }
}
