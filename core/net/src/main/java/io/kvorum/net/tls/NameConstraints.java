package io.kvorum.net.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * The name constraints of a CA, with etcd's verdicts. Unlike etcd, this class also checks directory names. The JDK's implementation fails
 * on empty constraints, and on Java 17 it compares IPv4 with IPv6 addresses.
 */
record NameConstraints(List<GeneralName> permitted, List<GeneralName> excluded, boolean critical) {
    static final String OID = "2.5.29.30";

    private static final byte PERMITTED = (byte) 0xa0;
    private static final byte EXCLUDED = (byte) 0xa1;

    /** @throws IllegalArgumentException if the extension is malformed */
    static Optional<NameConstraints> of(X509Certificate ca) {
        return Optional.ofNullable(ca.getExtensionValue(OID))
                .map(extension -> Der.children(Der.content(extension)))
                .map(lists -> new NameConstraints(
                        bases(lists, PERMITTED),
                        bases(lists, EXCLUDED),
                        ca.getCriticalExtensionOIDs().contains(OID)));
    }

    private static List<GeneralName> bases(List<byte[]> lists, byte tag) {
        return lists.stream()
                .filter(subtrees -> subtrees[0] == tag && Der.content(subtrees).length > 0)
                .flatMap(subtrees -> Der.children(subtrees).stream())
                .map(subtree -> GeneralName.parse(Der.children(subtree).get(0)))
                .toList();
    }

    /** A name is limited only by the constraints of its own type. */
    boolean permit(GeneralName name) {
        List<GeneralName> allowed = ofType(name, permitted);
        List<GeneralName> denied = ofType(name, excluded);
        if (allowed.isEmpty() && denied.isEmpty() || !critical && !name.isOfKnownType()) {
            return true;
        }
        return name.isComparable()
                && (allowed.isEmpty() || allowed.stream().anyMatch(name::isWithin))
                && denied.stream().noneMatch(base -> name.isWithin(base) || name.isWildcardFor(base));
    }

    private static List<GeneralName> ofType(GeneralName name, List<GeneralName> bases) {
        return bases.stream().filter(base -> base.type() == name.type()).toList();
    }
}
