package io.kvorum.state.v2.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.v2.AuthAnswer;
import io.kvorum.api.v2.AuthAnswer.Reason;
import io.kvorum.api.v2.AuthAnswer.Refusal;
import io.kvorum.api.v2.AuthView;
import io.kvorum.api.v2pb.AuthChangeRequest;
import io.kvorum.api.v2pb.KeyPatterns;
import io.kvorum.api.v2pb.Permissions;
import io.kvorum.api.v2pb.RoleRequest;
import io.kvorum.api.v2pb.UserRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What requests do to users and roles. */
class AuthChangesTest {
    private final AuthWorld world = new AuthWorld();

    private static UserRequest.Builder user(String name) {
        return UserRequest.newBuilder().setUser(name);
    }

    private static Refusal refusal(Reason reason, String text) {
        return new Refusal(reason, "auth: " + text);
    }

    @Test
    void v184v185_theSwitchWantsARootAndGivesGuestsEverything() {
        assertThat(world.turn(true)).isEqualTo(refusal(Reason.CONFLICT, "No root user available, please create one"));
        assertThat(world.turn(false)).isEqualTo(refusal(Reason.CONFLICT, "already disabled"));
        world.user("root", "p");
        assertThat(world.turn(true)).isEqualTo(new AuthAnswer.Done());
        assertThat(world.turn(true)).isEqualTo(refusal(Reason.CONFLICT, "already enabled"));
        assertThat(world.users.published().view().roles().get("guest"))
                .isEqualTo(new AuthView.Role(List.of("/*"), List.of("/*")));
    }

    @Test
    void v189v190v191_usersAreMadeAndChanged() {
        Refusal unchanged = refusal(Reason.INVALID, "User not updated. Use grant/revoke/password to update the user.");
        assertThat(world.user("a", "p")).isEqualTo(new AuthAnswer.User("a", null, true));
        assertThat(world.user("root", "p")).isEqualTo(new AuthAnswer.User("root", List.of("root"), true));
        assertThat(world.user("b", "p", "y", "x")).isEqualTo(new AuthAnswer.User("b", List.of("y", "x"), false));
        assertThat(world.user("b", "p", "x")).isEqualTo(refusal(Reason.CONFLICT, "User b already exists."));
        assertThat(world.user(user("a"))).isEqualTo(new AuthAnswer.User("a", List.of(), false));
        assertThat(world.user(user("a"))).isEqualTo(unchanged);
        assertThat(world.user(user("b"))).isEqualTo(new AuthAnswer.User("b", List.of("x", "y"), false));
        assertThat(world.user(user("b").addGrant("z").addRevoke("z"))).isEqualTo(unchanged);
        assertThat(world.users.published().users().get("a").getPasswordHash()).isEqualTo("p");
        assertThat(world.user(user("c")))
                .isEqualTo(refusal(Reason.INVALID, "Cannot create user c with an empty password"));
    }

    @Test
    void v192_rolesAreGrantedFirstAndRevokedThen() {
        world.user("a", "p");
        assertThat(world.user(user("a").addGrant("y").addGrant("x").addRevoke("y")))
                .isEqualTo(new AuthAnswer.User("a", List.of("x"), false));
        assertThat(world.user(user("a").addGrant("x")))
                .isEqualTo(refusal(Reason.CONFLICT, "Granting duplicate role x for user a"));
        assertThat(world.user(user("a").addRevoke("z")))
                .isEqualTo(refusal(Reason.CONFLICT, "Revoking ungranted role z for user a"));
        assertThat(world.user(user("b").addGrant("x"))).isEqualTo(refusal(Reason.NOT_FOUND, "User b does not exist."));
    }

    @Test
    void v194_rootStaysWhileUsersAreSwitchedOn() {
        world.user("root", "p");
        world.turn(true);
        assertThat(world.removeUser("root"))
                .isEqualTo(refusal(Reason.FORBIDDEN, "Cannot delete root user while auth is enabled."));
        world.turn(false);
        assertThat(world.removeUser("root")).isEqualTo(new AuthAnswer.Done());
        assertThat(world.removeUser("root")).isEqualTo(refusal(Reason.NOT_FOUND, "User root does not exist"));
    }

    @Test
    void v200v201v203_roles() {
        assertThat(world.role("r", List.of(), List.of()))
                .isEqualTo(new AuthAnswer.Role("r", new AuthView.Role(null, null), true));
        assertThat(world.role("r", List.of(), List.of())).isEqualTo(refusal(Reason.CONFLICT, "Role r already exists."));
        assertThat(world.grant("r", List.of("/b", "/a*"), List.of()))
                .isEqualTo(new AuthAnswer.Role("r", new AuthView.Role(List.of("/a*", "/b"), List.of()), false));
        assertThat(world.grant("r", List.of("/b"), List.of()))
                .isEqualTo(refusal(Reason.CONFLICT, "Granting duplicate read permission /b"));
        assertThat(world.revoke("r", List.of(), List.of("/none")))
                .isEqualTo(refusal(Reason.INVALID, "Role not updated. Use grant/revoke to update the role."));
        assertThat(world.grant("s", List.of("/b"), List.of()))
                .isEqualTo(refusal(Reason.NOT_FOUND, "Role s does not exist."));
        assertThat(world.removeRole("root"))
                .isEqualTo(refusal(Reason.FORBIDDEN, "Cannot modify role root: is root role."));
        assertThat(world.removeRole("r")).isEqualTo(new AuthAnswer.Done());
        assertThat(world.removeRole("r")).isEqualTo(refusal(Reason.NOT_FOUND, "Role r doesn't exist."));
    }

    /** Clients of Python make a set of what comes back, which nothing is not. */
    @Test
    void v190v200_anEmptyListThatWasGivenIsShownAsOne() {
        assertThat(world.user(user("a").setPassword("p").setRolesGiven(true)))
                .isEqualTo(new AuthAnswer.User("a", List.of(), true));
        KeyPatterns onlyWrite = KeyPatterns.newBuilder().setWriteGiven(true).build();
        assertThat(world.execute(AuthChangeRequest.newBuilder()
                        .setPutRole(RoleRequest.newBuilder()
                                .setRole("r")
                                .setPermissions(Permissions.newBuilder().setKv(onlyWrite)))
                        .build()))
                .isEqualTo(new AuthAnswer.Role("r", new AuthView.Role(null, List.of()), true));
        world.restart();
        assertThat(world.users.published().view().roles().get("r")).isEqualTo(new AuthView.Role(null, List.of()));
        assertThat(world.revoke("r", List.of(), List.of("/none")))
                .as("what members of earlier releases answer, too")
                .isEqualTo(new AuthAnswer.Role("r", new AuthView.Role(List.of(), List.of()), false));
    }

    @Test
    void v5v180_usersSurviveAndTakeIndexes() {
        world.user("root", "p");
        world.user("a", "p", "r");
        world.role("r", List.of("/a"), List.of());
        world.removeUser("nobody");
        assertThat(world.steps).isEqualTo(3);
        world.turn(true);
        assertThat(world.steps).isEqualTo(5);
        AuthState before = world.users.published();
        world.restart();
        assertThat(world.users.published()).isEqualTo(before);
    }

    @Test
    void namesMustFitIntoARow() {
        assertThatThrownBy(() -> AuthV2Part.check(AuthChangeRequest.newBuilder()
                        .setRemoveUser("é".repeat(300))
                        .build()))
                .hasMessage("the name is too long");
    }
}
