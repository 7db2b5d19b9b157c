package io.kvorum.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsVersionsTest {
    @Test
    void theUsualIsBothVersionsAndTheLibrarysChoice() {
        assertThat(TlsVersions.of("TLS1.2", "", List.of())).isEqualTo(TlsVersions.DEFAULT);
        assertThat(TlsVersions.of("", "", List.of())).isEqualTo(TlsVersions.DEFAULT);
        assertThat(TlsVersions.of("TLS1.3", "TLS1.3", List.of()).protocols()).containsExactly("TLSv1.3");
    }

    @Test
    void chosenSuitesAreForTls12AndThoseOfTls13Stay() {
        String chosen = "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";
        assertThat(TlsVersions.of("TLS1.2", "TLS1.2", List.of(chosen)).cipherSuites())
                .containsExactly(chosen);
        assertThat(TlsVersions.of("TLS1.2", "", List.of(chosen)).cipherSuites())
                .contains("TLS_AES_128_GCM_SHA256", chosen)
                .hasSize(4);
        assertThat(TlsVersions.of("TLS1.2", "TLS1.2", List.of("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305"))
                        .cipherSuites())
                .containsExactly("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "TLS1.3|TLS1.2|''|min version (TLS1.3) is greater than max version (TLS1.2)",
                "TLS1.3|''|TLS_RSA_WITH_AES_128_CBC_SHA|cipher suites cannot be configured when only TLS1.3 is enabled",
                "TLS1.2|''|NONE|unexpected TLS cipher suite \"NONE\"",
                "TLS1.1|''|''|unexpected TLS version \"TLS1.1\" (must be one of: TLS1.2, TLS1.3)",
                "TLS1.2|''|TLS_RSA_WITH_RC4_128_SHA|TLS cipher suite \"TLS_RSA_WITH_RC4_128_SHA\" is insecure: remove it from --cipher-suites",
            })
    void c28_whatDoesNotFitTogetherIsRefusedInEtcdsWords(String min, String max, String suite, String message) {
        List<String> suites = suite.isEmpty() ? List.of() : List.of(suite);
        assertThatThrownBy(() -> TlsVersions.of(min, max, suites)).hasMessage(message);
    }
}
