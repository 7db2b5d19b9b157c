package io.kvorum.engine.auth;

import io.kvorum.spi.auth.Identity;
import io.kvorum.state.access.AuthView;
import java.util.List;
import java.util.TreeSet;

/**
 * An {@link Identity} in the form that the replicated state uses.
 *
 * @param name includes the authenticator's name
 * @param roles sorted; contains {@code root} only if the identity is explicitly root
 * @param expiresMilliseconds wall-clock time
 */
record OutsideUser(String name, List<String> roles, long expiresMilliseconds) {
    static OutsideUser of(String authenticator, Identity identity) {
        TreeSet<String> roles = new TreeSet<>(identity.roles());
        roles.remove(AuthView.ROOT);
        if (identity.root()) {
            roles.add(AuthView.ROOT);
        }
        String name = authenticator + ":" + identity.user();
        return new OutsideUser(name, List.copyOf(roles), identity.expiresMilliseconds());
    }
}
