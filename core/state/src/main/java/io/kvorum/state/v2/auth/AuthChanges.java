package io.kvorum.state.v2.auth;

import io.kvorum.api.v2.AuthAnswer;
import io.kvorum.api.v2.AuthAnswer.Reason;
import io.kvorum.api.v2pb.AuthChangeRequest;
import io.kvorum.api.v2pb.KeyPatterns;
import io.kvorum.api.v2pb.RoleRequest;
import io.kvorum.api.v2pb.StoredRole;
import io.kvorum.api.v2pb.StoredUser;
import io.kvorum.api.v2pb.UserRequest;
import io.kvorum.spi.storage.WriteBatch;
import java.util.List;

/** What one request does to users and roles (V184-V203). Reads the request and the state, nothing else. One thread. */
final class AuthChanges {
    private final WriteBatch batch;
    private AuthState state;
    private int steps;

    AuthChanges(AuthState state, WriteBatch batch) {
        this.state = state;
        this.batch = batch;
    }

    AuthState state() {
        return state;
    }

    /** Changes that were made; each takes an index of the keys. */
    int steps() {
        return steps;
    }

    AuthAnswer execute(AuthChangeRequest request) {
        try {
            return switch (request.getChangeCase()) {
                case PUT_USER -> putUser(request.getPutUser());
                case REMOVE_USER -> removeUser(request.getRemoveUser());
                case PUT_ROLE -> putRole(request.getPutRole());
                case REMOVE_ROLE -> removeRole(request.getRemoveRole());
                case ENABLE -> turn(request.getEnable());
                case CHANGE_NOT_SET -> throw new AuthRefusal(Reason.INVALID, "No change.");
            };
        } catch (AuthRefusal refusal) {
            return refusal.toAnswer();
        }
    }

    private AuthAnswer turn(boolean on) {
        if (on == state.enabled()) {
            throw new AuthRefusal(Reason.CONFLICT, on ? "already enabled" : "already disabled");
        }
        if (on && !state.users().containsKey(AuthState.ROOT)) {
            throw new AuthRefusal(Reason.CONFLICT, "No root user available, please create one");
        }
        if (on && state.role(AuthState.GUEST) == null) {
            // Whoever says nothing of himself may go on as before, until somebody takes that away.
            store(AuthState.GUEST, AuthState.ROOT_ROLE);
        }
        state = state.turned(on);
        AuthRows.putSwitch(batch, on);
        steps++;
        return new AuthAnswer.Done();
    }

    private AuthAnswer putUser(UserRequest request) {
        String name = request.getUser();
        StoredUser present = state.users().get(name);
        boolean merging = request.getGrantCount() + request.getRevokeCount() > 0;
        if (present == null) {
            if (merging) {
                throw new AuthRefusal(Reason.NOT_FOUND, "User " + name + " does not exist.");
            }
            return createUser(request);
        }
        if (request.getRolesCount() > 0) {
            throw new AuthRefusal(Reason.CONFLICT, "User " + name + " already exists.");
        }
        List<String> roles = new MergedNames(present.getRolesList())
                .grant(
                        request.getGrantList(),
                        role -> new AuthRefusal(
                                Reason.CONFLICT, "Granting duplicate role " + role + " for user " + name))
                .revoke(
                        request.getRevokeList(),
                        role -> new AuthRefusal(
                                Reason.CONFLICT, "Revoking ungranted role " + role + " for user " + name))
                .toList();
        StoredUser.Builder changed =
                present.toBuilder().clearRoles().addAllRoles(roles).setChanged(true);
        if (!request.getPassword().isEmpty()) {
            changed.setPasswordHash(request.getPassword());
        } else if (AuthState.shown(roles, true).equals(AuthState.shown(present.getRolesList(), present.getChanged()))) {
            throw new AuthRefusal(Reason.INVALID, "User not updated. Use grant/revoke/password to update the user.");
        }
        store(name, changed.build());
        return new AuthAnswer.User(name, roles, false);
    }

    private AuthAnswer createUser(UserRequest request) {
        String name = request.getUser();
        if (request.getPassword().isEmpty()) {
            throw new AuthRefusal(Reason.INVALID, "Cannot create user " + name + " with an empty password");
        }
        boolean plain = request.getRolesCount() == 0;
        List<String> roles = plain && name.equals(AuthState.ROOT) ? List.of(AuthState.ROOT) : request.getRolesList();
        store(
                name,
                StoredUser.newBuilder()
                        .setPasswordHash(request.getPassword())
                        .addAllRoles(roles)
                        .build());
        // Only a user without roles is told to be new (V190).
        return new AuthAnswer.User(name, AuthState.shown(roles, request.getRolesGiven()), plain);
    }

    private void store(String name, StoredUser user) {
        state = state.withUsers(state.users().plus(name, user));
        AuthRows.putUser(batch, name, user);
        steps++;
    }

    private AuthAnswer removeUser(String name) {
        if (state.enabled() && name.equals(AuthState.ROOT)) {
            throw new AuthRefusal(Reason.FORBIDDEN, "Cannot delete root user while auth is enabled.");
        }
        if (!state.users().containsKey(name)) {
            throw new AuthRefusal(Reason.NOT_FOUND, "User " + name + " does not exist");
        }
        state = state.withUsers(state.users().minus(name));
        AuthRows.deleteUser(batch, name);
        steps++;
        return new AuthAnswer.Done();
    }

    private AuthAnswer putRole(RoleRequest request) {
        String name = request.getRole();
        requireNotRoot(name);
        StoredRole present = state.roles().get(name);
        KeyPatterns grant = request.getGrant().getKv();
        KeyPatterns revoke = request.getRevoke().getKv();
        if (isEmpty(grant) && isEmpty(revoke)) {
            if (present != null) {
                throw new AuthRefusal(Reason.CONFLICT, "Role " + name + " already exists.");
            }
            KeyPatterns all = request.getPermissions().getKv();
            StoredRole created = StoredRole.newBuilder()
                    .addAllRead(all.getReadList())
                    .addAllWrite(all.getWriteList())
                    .setReadGiven(all.getReadGiven())
                    .setWriteGiven(all.getWriteGiven())
                    .build();
            store(name, created);
            return new AuthAnswer.Role(name, AuthState.shown(created), true);
        }
        if (present == null) {
            throw new AuthRefusal(Reason.NOT_FOUND, "Role " + name + " does not exist.");
        }
        StoredRole changed = StoredRole.newBuilder()
                .addAllRead(merged(present.getReadList(), grant.getReadList(), revoke.getReadList(), "read"))
                .addAllWrite(merged(present.getWriteList(), grant.getWriteList(), revoke.getWriteList(), "write"))
                .setChanged(true)
                .build();
        // Members of a release that does not keep what was given must come to the same.
        StoredRole before =
                present.toBuilder().clearReadGiven().clearWriteGiven().build();
        if (AuthState.shown(changed).equals(AuthState.shown(before))) {
            throw new AuthRefusal(Reason.INVALID, "Role not updated. Use grant/revoke to update the role.");
        }
        store(name, changed);
        return new AuthAnswer.Role(name, AuthState.shown(changed), false);
    }

    private static boolean isEmpty(KeyPatterns patterns) {
        return patterns.getReadCount() + patterns.getWriteCount() == 0;
    }

    private static List<String> merged(List<String> before, List<String> granted, List<String> revoked, String kind) {
        return new MergedNames(before)
                .grant(
                        granted,
                        pattern -> new AuthRefusal(
                                Reason.CONFLICT, "Granting duplicate " + kind + " permission " + pattern))
                .revoke(revoked, null)
                .toList();
    }

    private void store(String name, StoredRole role) {
        state = state.withRoles(state.roles().plus(name, role));
        AuthRows.putRole(batch, name, role);
        steps++;
    }

    private AuthAnswer removeRole(String name) {
        requireNotRoot(name);
        if (!state.roles().containsKey(name)) {
            throw new AuthRefusal(Reason.NOT_FOUND, "Role " + name + " doesn't exist.");
        }
        state = state.withRoles(state.roles().minus(name));
        AuthRows.deleteRole(batch, name);
        steps++;
        return new AuthAnswer.Done();
    }

    private static void requireNotRoot(String name) {
        if (name.equals(AuthState.ROOT)) {
            throw new AuthRefusal(Reason.FORBIDDEN, "Cannot modify role root: is root role.");
        }
    }
}
