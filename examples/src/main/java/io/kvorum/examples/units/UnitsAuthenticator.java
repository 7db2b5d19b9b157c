package io.kvorum.examples.units;

import io.kvorum.spi.auth.Authenticator;
import io.kvorum.spi.auth.Credential;
import io.kvorum.spi.auth.Identity;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/** Takes the user from a client certificate's common name, and the roles from its organizational units. */
record UnitsAuthenticator(String rootUnit) implements Authenticator {
    // region authenticate
    @Override
    public CompletionStage<Optional<Identity>> authenticate(Credential credential) {
        return CompletableFuture.completedFuture(
                credential instanceof Credential.Certificate certificate
                        ? identify(certificate.chain().get(0))
                        : Optional.empty());
    }

    private Optional<Identity> identify(X509Certificate certificate) {
        try {
            LdapName subject =
                    new LdapName(certificate.getSubjectX500Principal().getName());
            List<String> names = values(subject, "CN");
            List<String> units = values(subject, "OU");
            if (names.size() != 1 || units.isEmpty()) {
                return Optional.empty();
            }
            boolean root = units.contains(rootUnit);
            return Optional.of(new Identity(
                    names.get(0),
                    Set.copyOf(units),
                    root,
                    certificate.getNotAfter().toInstant()));
        } catch (InvalidNameException | IllegalArgumentException invalid) {
            return Optional.empty(); // Identity rejects empty and very long names.
        }
    }
    // endregion

    private static List<String> values(LdapName subject, String type) {
        return subject.getRdns().stream()
                .filter(part -> part.getType().equals(type))
                .map(part -> part.getValue().toString())
                .toList();
    }
}
