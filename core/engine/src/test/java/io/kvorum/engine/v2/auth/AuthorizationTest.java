package io.kvorum.engine.v2.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.v2.AuthV2.KeyUse;
import io.kvorum.api.v2.AuthV2.Login;
import io.kvorum.api.v2pb.AuthChangeRequest;
import io.kvorum.api.v2pb.KeyPatterns;
import io.kvorum.api.v2pb.Permissions;
import io.kvorum.api.v2pb.RoleRequest;
import io.kvorum.api.v2pb.UserRequest;
import io.kvorum.engine.auth.Passwords;
import io.kvorum.engine.config.Authentication;
import io.kvorum.engine.config.TestConfigs;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Turn;
import io.kvorum.state.v2.auth.AuthV2Part;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who may do what. */
class AuthorizationTest {
    private static final Authentication CHEAPEST = TestConfigs.authentication(Authentication.DEFAULT.tokens(), false);

    private static final Optional<Login> NOBODY = Optional.empty();
    private static final Optional<Login> ROOT = login("root", "secret");
    private static final Optional<Login> ALICE = login("alice", "apw");

    private final Simulation simulation = new Simulation(1);
    private final AuthV2Part users = new AuthV2Part(steps -> {});
    private final SimulatedRuntime runtime = new SimulatedRuntime(simulation, "n1", Path.of("unused"));
    private final Passwords passwords = new Passwords(CHEAPEST, runtime);
    private final Authorization authorization =
            new Authorization(users, new V3Authentication(() -> AuthView.NONE, false), passwords);

    private static Optional<Login> login(String user, String password) {
        return Optional.of(new Login(user, password));
    }

    @BeforeEach
    void makeUsers() {
        user("root", hash("secret"));
        user("alice", hash("apw"), "r", "absent");
        role("r", List.of("/fleet/*", "/one"), List.of("/fleet/*"));
        turn(true);
    }

    private void user(String name, String hash, String... roles) {
        change(AuthChangeRequest.newBuilder()
                .setPutUser(
                        UserRequest.newBuilder().setUser(name).setPassword(hash).addAllRoles(List.of(roles))));
    }

    private void role(String name, List<String> read, List<String> write) {
        change(AuthChangeRequest.newBuilder()
                .setPutRole(RoleRequest.newBuilder().setRole(name).setPermissions(permissions(read, write))));
    }

    private static Permissions permissions(List<String> read, List<String> write) {
        return Permissions.newBuilder()
                .setKv(KeyPatterns.newBuilder().addAllRead(read).addAllWrite(write))
                .build();
    }

    private void turn(boolean on) {
        change(AuthChangeRequest.newBuilder().setEnable(on));
    }

    @SuppressWarnings("unchecked") // the only handler is for this request
    private void change(AuthChangeRequest.Builder request) {
        Handler<AuthChangeRequest, ?> handler =
                (Handler<AuthChangeRequest, ?>) users.handlers().get(0);
        handler.execution().execute(request.build(), new Turn());
        users.publish();
    }

    private String hash(String password) {
        List<String> hashes = new ArrayList<>();
        passwords.hash(RequestContext.background(Runnable::run), password, Reply.of(hashes::add, failure -> {}));
        simulation.settle();
        return hashes.get(0);
    }

    private boolean mayRead(Optional<Login> login, String key, boolean recursive) {
        return ask(reply -> authorization.mayUse(
                RequestContext.background(Runnable::run), login, new KeyUse(key, false, recursive), reply));
    }

    private boolean mayWrite(Optional<Login> login, String key) {
        return ask(reply -> authorization.mayUse(
                RequestContext.background(Runnable::run), login, new KeyUse(key, true, false), reply));
    }

    private boolean mayManage(Optional<Login> login) {
        return ask(reply -> authorization.mayManage(RequestContext.background(Runnable::run), login, reply));
    }

    private boolean ask(Consumer<Reply<Boolean>> question) {
        List<Boolean> answers = new ArrayList<>();
        question.accept(Reply.of(answers::add, failure -> {
            throw failure;
        }));
        simulation.settle();
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    @Test
    void v180_whileUsersAreSwitchedOffEverybodyMayDoEverything() {
        turn(false);
        assertThat(mayWrite(login("nobody", "x"), "/x")).isTrue();
        assertThat(mayManage(NOBODY)).isTrue();
    }

    @Test
    void v204_onlyRootManages() {
        assertThat(mayManage(ROOT)).isTrue();
        assertThat(mayManage(ALICE)).isFalse();
        assertThat(mayManage(NOBODY)).isFalse();
        assertThat(mayManage(login("root", "wrong"))).isFalse();
    }

    @Test
    void v205v206_rolesNameKeysAndBeginningsOfKeys() {
        assertThat(mayWrite(ROOT, "/anything")).isTrue();
        assertThat(mayRead(ALICE, "/fleet/x", false)).isTrue();
        assertThat(mayWrite(ALICE, "/fleet/x")).isTrue();
        assertThat(mayRead(ALICE, "/fleet", false)).isFalse();
        assertThat(mayRead(ALICE, "/fleet", true)).isFalse();
        assertThat(mayRead(ALICE, "/fleet/", true)).isTrue();
        assertThat(mayRead(ALICE, "/one", false)).isTrue();
        assertThat(mayRead(ALICE, "/one", true)).isFalse();
        assertThat(mayWrite(ALICE, "/one")).isFalse();
    }

    @Test
    void v207v208_whoSaysNothingIsAGuestAndWhoIsWrongIsNobody() {
        assertThat(mayWrite(NOBODY, "/x")).isTrue();
        assertThat(mayRead(login("alice", "wrong"), "/fleet/x", false)).isFalse();
        assertThat(mayRead(login("bob", "apw"), "/fleet/x", false)).isFalse();
        change(AuthChangeRequest.newBuilder()
                .setPutRole(
                        RoleRequest.newBuilder().setRole("guest").setRevoke(permissions(List.of(), List.of("/*")))));
        assertThat(mayWrite(NOBODY, "/x")).isFalse();
        assertThat(mayRead(NOBODY, "/x", true)).isTrue();
        change(AuthChangeRequest.newBuilder().setRemoveRole("guest"));
        assertThat(mayRead(NOBODY, "/x", false)).isFalse();
    }

    @Test
    void aPasswordThatWasRightIsForgottenWithTheUsersOldHash() {
        assertThat(mayRead(ALICE, "/one", false)).isTrue();
        assertThat(mayRead(ALICE, "/one", false)).isTrue();
        user("alice", hash("new"));
        assertThat(mayRead(ALICE, "/one", false)).isFalse();
    }
}
