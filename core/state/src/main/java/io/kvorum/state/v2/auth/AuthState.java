package io.kvorum.state.v2.auth;

import io.kvorum.api.v2.AuthView;
import io.kvorum.api.v2pb.StoredRole;
import io.kvorum.api.v2pb.StoredUser;
import java.util.List;
import java.util.TreeMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Users, roles and the switch, as of some change. Immutable.
 *
 * @param enabled whether requests are judged
 */
public record AuthState(boolean enabled, PSortedMap<String, StoredUser> users, PSortedMap<String, StoredRole> roles) {
    public static final String ROOT = "root";
    public static final String GUEST = "guest";

    /** May do everything, and is not changed. */
    static final StoredRole ROOT_ROLE = StoredRole.newBuilder()
            .addRead("/*")
            .addWrite("/*")
            .setChanged(true)
            .build();

    static final AuthState NONE = new AuthState(false, TreePMap.empty(), TreePMap.empty());

    AuthState withUsers(PSortedMap<String, StoredUser> newUsers) {
        return new AuthState(enabled, newUsers, roles);
    }

    AuthState withRoles(PSortedMap<String, StoredRole> newRoles) {
        return new AuthState(enabled, users, newRoles);
    }

    AuthState turned(boolean on) {
        return new AuthState(on, users, roles);
    }

    /** The role of this name, or null. */
    public StoredRole role(String name) {
        return name.equals(ROOT) ? ROOT_ROLE : roles.get(name);
    }

    /** As clients see it. */
    public AuthView view() {
        TreeMap<String, List<String>> userRoles = new TreeMap<>();
        users.forEach((name, user) -> userRoles.put(name, List.copyOf(user.getRolesList())));
        TreeMap<String, AuthView.Role> shown = new TreeMap<>();
        roles.forEach((name, role) -> shown.put(name, shown(role)));
        shown.put(ROOT, shown(ROOT_ROLE));
        return new AuthView(enabled, userRoles, shown);
    }

    static AuthView.Role shown(StoredRole role) {
        return new AuthView.Role(
                shown(role.getReadList(), role.getChanged() || role.getReadGiven()),
                shown(role.getWriteList(), role.getChanged() || role.getWriteGiven()));
    }

    /** A list that is empty is none until somebody said something of it. */
    static List<String> shown(List<String> names, boolean known) {
        return names.isEmpty() && !known ? null : List.copyOf(names);
    }
}
