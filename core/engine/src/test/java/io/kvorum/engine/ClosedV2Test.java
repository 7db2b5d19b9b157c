package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.RequestContext;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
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
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The v2 API of a cluster that has v3 authentication enabled, but not that of v2. */
final class ClosedV2Test {
    private static final RequestContext ANONYMOUS = EngineWorld.CALLER;
    private static final RequestContext V3_ROOT = login("root", "root");
    private static final RequestContext V2_ROOT = login("root", "of v2");
    private static final AuthChangeRequest.Builder ADD_ROOT = AuthChangeRequest.newBuilder()
            .setPutUser(UserRequest.newBuilder().setUser("root").setPassword("of v2"));
    private static final AuthChangeRequest.Builder ENABLE =
            AuthChangeRequest.newBuilder().setEnable(true);

    private final UsersWorld users = new UsersWorld(3);
    private final EngineWorld world = users.engines;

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

    private KeysV2 keys() {
        return world.node(1).service(KeysV2.class);
    }

    private AuthAnswer change(AuthChangeRequest.Builder request, RequestContext context) {
        return world.call(world.node(1).service(AuthV2.class)::change, request.build(), context);
    }

    private KeyAnswer write(Action action, RequestContext context) {
        return world.call(
                keys()::write,
                KeyWriteRequest.newBuilder().setAction(action).setPath("/a").build(),
                context);
    }

    private KeyAnswer read(RequestContext context) {
        return world.call(keys()::read, new KeysV2.Read("/a", false, false), context);
    }

    private StreamAnswers<KeyAnswer> await(RequestContext context) {
        StreamAnswers<KeyAnswer> answers = new StreamAnswers<>();
        keys().await(context, new KeysV2.Wait("/a", true, true, 0), answers);
        world.run(Duration.ofSeconds(1));
        return answers;
    }

    private void assertRefused(RequestContext context) {
        assertThat(List.of(
                        read(context),
                        write(Action.DELETE, context),
                        await(context).elements.get(0)))
                .allSatisfy(answer -> assertThat(answer)
                        .isInstanceOfSatisfying(
                                KeyAnswer.Refusal.class,
                                refusal -> assertThat(refusal.error()).isEqualTo(KeyError.UNAUTHORIZED)));
        assertThat(change(ADD_ROOT, context))
                .isEqualTo(new AuthAnswer.Refusal(AuthAnswer.Reason.FORBIDDEN, "Insufficient credentials"));
    }

    @Test
    void onlyTheRootOfV3IsServedUntilAuthenticationIsDisabled() {
        users.addUser("alice");
        write(Action.SET, ANONYMOUS);
        change(ADD_ROOT, ANONYMOUS);
        users.enable();

        List.of(ANONYMOUS, login("alice", "alice"), login("root", ""), login("", ""), V2_ROOT)
                .forEach(this::assertRefused);
        assertThat(read(V3_ROOT)).isInstanceOf(KeyAnswer.Event.class);

        world.call(users.auth()::authDisable, AuthDisableRequest.getDefaultInstance(), users.as("root"));
        assertThat(read(ANONYMOUS)).isInstanceOf(KeyAnswer.Event.class);
    }

    @Test
    void rootSetsUpTheUsersOfV2AndGuestsGetOnlyWhatIsGranted() {
        users.enable();
        assertThat(change(ADD_ROOT, V3_ROOT)).isInstanceOf(AuthAnswer.User.class);
        assertThat(change(ENABLE, V3_ROOT)).isEqualTo(new AuthAnswer.Done());

        assertThat(write(Action.SET, V2_ROOT)).isInstanceOf(KeyAnswer.Event.class);
        assertRefused(ANONYMOUS);

        RoleRequest.Builder grant = RoleRequest.newBuilder()
                .setRole("guest")
                .setGrant(
                        Permissions.newBuilder().setKv(KeyPatterns.newBuilder().addRead("/*")));
        change(AuthChangeRequest.newBuilder().setPutRole(grant), V2_ROOT);
        assertThat(read(ANONYMOUS)).isInstanceOf(KeyAnswer.Event.class);

        change(AuthChangeRequest.newBuilder().setEnable(false), V2_ROOT);
        assertRefused(ANONYMOUS);
        assertThat(change(ENABLE, V3_ROOT)).isEqualTo(new AuthAnswer.Done());
        assertThat(read(ANONYMOUS)).as("the role has kept its permission").isInstanceOf(KeyAnswer.Event.class);
    }

    @Test
    void usersOfV2ThatWereEnabledFirstKeepTheirAccess() {
        change(ADD_ROOT, ANONYMOUS);
        change(ENABLE, ANONYMOUS);
        users.enable();

        assertThat(write(Action.SET, V2_ROOT)).isInstanceOf(KeyAnswer.Event.class);
        assertThat(read(ANONYMOUS)).isInstanceOf(KeyAnswer.Event.class);
    }

    @Test
    void aWaitFromBeforeAuthenticationReceivesNoLaterEvent() {
        StreamAnswers<KeyAnswer> early = await(ANONYMOUS);
        users.enable();
        StreamAnswers<KeyAnswer> ofRoot = await(V3_ROOT);

        write(Action.SET, V3_ROOT);

        assertThat(early.elements).noneMatch(KeyAnswer.Event.class::isInstance);
        assertThat(early.completed).isTrue();
        assertThat(ofRoot.elements).anyMatch(KeyAnswer.Event.class::isInstance);
    }
}
