package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.RequestContext;
import io.kvorum.api.v2.AuthAnswer;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyError;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.api.v2pb.Action;
import io.kvorum.api.v2pb.AuthChangeRequest;
import io.kvorum.api.v2pb.KeyPatterns;
import io.kvorum.api.v2pb.KeyWriteRequest;
import io.kvorum.api.v2pb.Permissions;
import io.kvorum.api.v2pb.RoleRequest;
import io.kvorum.api.v2pb.UserRequest;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The users of the v2 API count for whoever calls its services, and not only for requests that came by HTTP. */
class UsersV2Test {
    private static final RequestContext ROOT = login("root", "secret");

    private final EngineWorld world = EngineWorld.of(1);

    private static RequestContext login(String user, String password) {
        return new PlainCall() {
            @Override
            public Optional<String> userV2() {
                return Optional.of(user);
            }

            @Override
            public Optional<String> passwordV2() {
                return Optional.of(password);
            }
        };
    }

    @BeforeEach
    void switchUsersOn() {
        change(
                AuthChangeRequest.newBuilder()
                        .setPutUser(UserRequest.newBuilder().setUser("root").setPassword("secret")),
                EngineWorld.CALLER);
        change(AuthChangeRequest.newBuilder().setEnable(true), EngineWorld.CALLER);
        change(
                AuthChangeRequest.newBuilder()
                        .setPutRole(RoleRequest.newBuilder()
                                .setRole("guest")
                                .setRevoke(Permissions.newBuilder()
                                        .setKv(KeyPatterns.newBuilder().addWrite("/*")))),
                ROOT);
    }

    private AuthAnswer change(AuthChangeRequest.Builder request, RequestContext context) {
        return world.call(world.node(1).service(AuthV2.class)::change, request.build(), context);
    }

    private KeyAnswer set(RequestContext context) {
        KeyWriteRequest request = KeyWriteRequest.newBuilder()
                .setAction(Action.SET)
                .setPath("/a")
                .setValue("x")
                .build();
        return world.call(world.node(1).service(KeysV2.class)::write, request, context);
    }

    private KeyAnswer get(RequestContext context) {
        return world.call(world.node(1).service(KeysV2.class)::read, new KeysV2.Read("/a", false, false), context);
    }

    @Test
    void v205_aProgramThatSaysNothingOfItselfIsAGuest() {
        assertThat(set(EngineWorld.CALLER))
                .isEqualTo(new KeyAnswer.Refusal(KeyError.UNAUTHORIZED, "Insufficient credentials", 0));
        assertThat(set(ROOT)).isInstanceOf(KeyAnswer.Event.class);
        assertThat(get(EngineWorld.CALLER)).isInstanceOf(KeyAnswer.Event.class);
    }

    @Test
    void v208_aWrongPasswordOpensNothing() {
        RequestContext wrong = login("root", "guess");
        assertThat(set(wrong)).isInstanceOf(KeyAnswer.Refusal.class);
        assertThat(get(wrong)).isInstanceOf(KeyAnswer.Refusal.class);
        StreamAnswers<KeyAnswer> waiting = new StreamAnswers<>();
        world.node(1).service(KeysV2.class).await(wrong, new KeysV2.Wait("/a", false, false, 0), waiting);
        world.run(Duration.ofSeconds(1));
        assertThat(waiting.elements)
                .containsExactly(new KeyAnswer.Refusal(KeyError.UNAUTHORIZED, "Insufficient credentials", 0));
    }

    @Test
    void v204_onlyRootChangesUsers() {
        AuthChangeRequest.Builder off = AuthChangeRequest.newBuilder().setEnable(false);
        assertThat(change(off, EngineWorld.CALLER))
                .isEqualTo(new AuthAnswer.Refusal(AuthAnswer.Reason.FORBIDDEN, "Insufficient credentials"));
        assertThat(change(off, ROOT)).isEqualTo(new AuthAnswer.Done());
        assertThat(set(EngineWorld.CALLER)).isInstanceOf(KeyAnswer.Event.class);
    }
}
