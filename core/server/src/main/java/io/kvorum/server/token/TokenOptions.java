package io.kvorum.server.token;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What {@code auth-token} says: a kind, and options of the form {@code name=value}, joined by commas (C31).
 *
 * @param kind {@code simple}, {@code jwt}, or empty for no tokens at all
 */
public record TokenOptions(String kind, Map<String, String> options) {
    static final String PUBLIC_KEY = "pub-key";
    static final String PRIVATE_KEY = "priv-key";
    static final String METHOD = "sign-method";
    static final String LIFETIME = "ttl";

    private static final Set<String> KNOWN = Set.of(PUBLIC_KEY, PRIVATE_KEY, METHOD, LIFETIME);

    /** @throws IllegalArgumentException if it has another form */
    public static TokenOptions parse(String text) {
        String[] parts = text.split(",", -1);
        Map<String, String> options = new LinkedHashMap<>();
        for (int i = 1; i < parts.length; i++) {
            String[] pair = parts[i].split("=", -1);
            if (pair.length != 2 || options.putIfAbsent(pair[0], pair[1]) != null) {
                throw new IllegalArgumentException("auth: invalid auth options (--auth-token: \"" + parts[i]
                        + "\" must have the form name=value and appear only once)");
            }
        }
        if (!Set.of("", "simple", "jwt").contains(parts[0])) {
            throw new IllegalArgumentException(
                    "auth: invalid auth options (--auth-token must begin with simple or jwt, not " + parts[0] + ")");
        }
        return new TokenOptions(parts[0], options);
    }

    public boolean isSigned() {
        return kind.equals("jwt");
    }

    /** Options that nobody reads. */
    public Set<String> unknown() {
        Set<String> unknown = new TreeSet<>(options.keySet());
        if (isSigned()) {
            unknown.removeAll(KNOWN);
        }
        return unknown;
    }
}
