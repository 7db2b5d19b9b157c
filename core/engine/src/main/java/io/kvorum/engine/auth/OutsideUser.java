package io.kvorum.engine.auth;

import io.kvorum.spi.auth.Identity;
import io.kvorum.state.access.AuthView;
import java.time.Instant;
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
    private static final Instant LATEST = Instant.ofEpochMilli(Long.MAX_VALUE);

    static OutsideUser of(String authenticator, Identity identity) {
        TreeSet<String> roles = new TreeSet<>(identity.roles());
        roles.remove(AuthView.ROOT);
        if (identity.root()) {
            roles.add(AuthView.ROOT);
        }
        Instant expires = identity.expires().isAfter(LATEST) ? LATEST : identity.expires();
        return new OutsideUser(
                authenticator + ":" + identity.user(),
                List.copyOf(roles),
                expires.isBefore(Instant.EPOCH) ? 0 : expires.toEpochMilli());
    }
}
