package io.kvorum.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.tck.certificate.TestAuthority;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** C25: a member's certificate counts only where it belongs. */
class ShownFromItsHostTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("authority");

    /** 10.0.0.1 is a.example in both directions, 10.0.0.2 only by name, 10.0.0.3 only by its address. */
    private static final NameLookup NAMES = new NameLookup() {
        @Override
        public List<String> namesOf(String address) {
            return Map.of("10.0.0.1", List.of("a.example"), "10.0.0.3", List.of("c.sub.example"))
                    .getOrDefault(address, List.of());
        }

        @Override
        public List<String> addressesOf(String name) {
            return Map.of("a.example", List.of("10.0.0.1"), "b.example", List.of("10.0.0.9", "10.0.0.2"))
                    .getOrDefault(name, List.of());
        }
    };

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 10.0.0.1, true",
        "10.0.0.2, 10.0.0.1, false",
        "10.0.0.1, a.example, true",
        "10.0.0.2, b.example, true",
        "10.0.0.2, a.example, false",
        "10.0.0.3, *.example, true",
        "10.0.0.2, *.example, false",
        "10.0.0.8, '', true",
        "0:0:0:0:0:0:0:1, ::1, true",
    })
    void c25_theCertificateNamesTheHostFromWhichItIsShown(String from, String named, boolean good) {
        String[] hosts = named.isEmpty() ? new String[0] : new String[] {named};
        CertificateRule rule = new CertificateRule.ShownFromItsHost(NAMES);
        assertThat(passes(rule, from, hosts)).isEqualTo(good);
    }

    private static boolean passes(CertificateRule rule, String from, String... hosts) {
        try {
            rule.check(AUTHORITY.issue("member", hosts).certificate(), from);
            return true;
        } catch (CertificateException refused) {
            return false;
        }
    }
}
