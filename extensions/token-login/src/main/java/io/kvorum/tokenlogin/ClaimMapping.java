package io.kvorum.tokenlogin;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.auth.Identity;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Maps the claims of a verified token to a user and roles. A claim value grants a role only through an entry in the mapping. */
final class ClaimMapping {
    private final String userClaim;
    private final List<String> roleClaims;
    private final Map<String, Set<String>> rolesByValue;

    /** @throws ComponentException if {@code roles} is not a list of {@code value=role} pairs */
    ClaimMapping(String userClaim, String roleClaims, String roles) {
        this.userClaim = userClaim;
        this.roleClaims = split(roleClaims, ",");
        this.rolesByValue = RoleMappings.parse(roles);
        RoleMappings.warnings(roles).forEach(LoggerFactory.getLogger(ClaimMapping.class)::warn);
    }

    /** @throws RejectedToken if the claims do not yield a valid identity */
    Identity identity(Map<String, ?> claims, Instant expires) {
        Set<String> roles = new HashSet<>();
        for (String claim : roleClaims) {
            for (Object value : values(claims, claim)) {
                roles.addAll(rolesByValue.getOrDefault(value, Set.of()));
            }
        }
        boolean root = roles.remove("root");
        try {
            return new Identity(find(claims, userClaim) instanceof String user ? user : "", roles, root, expires);
        } catch (IllegalArgumentException invalid) {
            throw new RejectedToken(Rejection.CLAIMS);
        }
    }

    /** Only OAuth's scope claims are lists separated by spaces. Splitting others would let the group "no admins" match "admins". */
    private static Collection<?> values(Map<String, ?> claims, String claim) {
        Object value = find(claims, claim);
        if (value instanceof String text) {
            return claim.equals("scope") || claim.equals("scp") ? split(text, " ") : List.of(text);
        }
        return value instanceof Collection<?> list ? list : List.of();
    }

    /** A dot separates nested claims, but may also be part of a name, as in {@code kubernetes.io.namespace}. */
    private static @Nullable Object find(Map<?, ?> claims, String path) {
        Object value = claims.get(path);
        for (int dot = path.indexOf('.'); value == null && dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> nested) {
                value = find(nested, path.substring(dot + 1));
            }
        }
        return value;
    }

    private static List<String> split(String text, String separator) {
        return Arrays.stream(text.split(separator))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
