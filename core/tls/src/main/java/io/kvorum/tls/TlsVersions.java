package io.kvorum.tls;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Versions of TLS, and the cipher suites for them.
 *
 * @param protocols by their JDK names, oldest first
 * @param cipherSuites by their IANA names, preferred ones first; empty for the library's choice
 */
public record TlsVersions(List<String> protocols, List<String> cipherSuites) {
    /** TLS 1.2 and 1.3 with the suites that the library prefers. */
    public static final TlsVersions DEFAULT = new TlsVersions(List.of("TLSv1.2", "TLSv1.3"), List.of());

    private static final List<String> NAMES = List.of("TLS1.2", "TLS1.3");

    /** They cannot be chosen: whoever speaks TLS 1.3 offers them. */
    private static final List<String> OF_TLS13 =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    /** What etcd knows besides, by the names of Go, less what is {@link #BROKEN}. */
    private static final Set<String> OF_TLS12 = Set.of(
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_RSA_WITH_AES_128_CBC_SHA",
            "TLS_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_RSA_WITH_AES_256_CBC_SHA",
            "TLS_RSA_WITH_AES_256_GCM_SHA384");

    private static final Set<String> BROKEN = Set.of(
            "TLS_RSA_WITH_RC4_128_SHA",
            "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA",
            "TLS_ECDHE_RSA_WITH_RC4_128_SHA",
            "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA");

    public TlsVersions {
        protocols = List.copyOf(protocols);
        cipherSuites = List.copyOf(cipherSuites);
    }

    /**
     * Understands etcd's settings (C28).
     *
     * @param minimum {@code TLS1.2} or {@code TLS1.3}; empty for the older one
     * @param maximum the same; empty for the newer one
     * @param suites by the names of IANA or Go; empty for the library's choice
     * @throws IllegalArgumentException in etcd's words
     */
    public static TlsVersions of(String minimum, String maximum, List<String> suites) {
        int first = minimum.isEmpty() ? 0 : index(minimum);
        int last = maximum.isEmpty() ? NAMES.size() - 1 : index(maximum);
        if (first > last) {
            throw new IllegalArgumentException(
                    "min version (" + minimum + ") is greater than max version (" + maximum + ")");
        }
        if (!suites.isEmpty() && first > 0) {
            throw new IllegalArgumentException("cipher suites cannot be configured when only TLS1.3 is enabled");
        }
        return new TlsVersions(DEFAULT.protocols.subList(first, last + 1), suites(suites, last > 0));
    }

    private static int index(String name) {
        int index = NAMES.indexOf(name);
        if (index < 0) {
            throw new IllegalArgumentException(
                    "unexpected TLS version \"" + name + "\" (must be one of: " + String.join(", ", NAMES) + ")");
        }
        return index;
    }

    private static List<String> suites(List<String> names, boolean withTls13) {
        if (names.isEmpty()) {
            return List.of();
        }
        List<String> suites = new ArrayList<>(withTls13 ? OF_TLS13 : List.of());
        boolean some = false;
        for (String given : names) {
            // Go has the two suites of ChaCha20 under a shorter name, too.
            String name = given.endsWith("_CHACHA20_POLY1305") ? given + "_SHA256" : given;
            if (BROKEN.contains(name)) {
                throw new IllegalArgumentException(
                        "TLS cipher suite \"" + given + "\" is insecure: remove it from --cipher-suites");
            }
            if (OF_TLS12.contains(name)) {
                suites.add(name);
                some = true;
            } else if (!OF_TLS13.contains(name)) {
                throw new IllegalArgumentException("unexpected TLS cipher suite \"" + given + "\"");
            }
        }
        if (!some && !withTls13) {
            throw new IllegalArgumentException("none of the cipher suites " + names + " is a TLS1.2 suite");
        }
        return suites;
    }
}
