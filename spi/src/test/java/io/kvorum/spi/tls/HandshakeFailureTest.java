package io.kvorum.spi.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an operator reads of a handshake that failed, whichever library did it. */
class HandshakeFailureTest {
    private static final String REFUSED = "the other side rejected this side's certificate: ";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Received fatal alert: unknown_ca|it does not trust the CA that issued it (alert unknown_ca)",
                "(certificate_unknown) Received fatal alert: certificate_unknown|see the other side's log for the reason (alert certificate_unknown)",
                "error:10000418:SSL routines:OPENSSL_internal:TLSV1_ALERT_UNKNOWN_CA|it does not trust the CA that issued it (alert unknown_ca)",
                "error:10000414:SSL routines:OPENSSL_internal:SSLV3_ALERT_CERTIFICATE_REVOKED|it is revoked (alert certificate_revoked)",
            })
    void anAlertOfTheOtherSideIsTranslated(String text, String meaning) {
        assertThat(HandshakeFailure.reason(new IOException("io exception", new SSLHandshakeException(text))))
                .contains(REFUSED + meaning);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Received fatal alert: internal_error|the other side ended the handshake (alert internal_error)",
                "error:100000c0:SSL routines:OPENSSL_internal:PEER_DID_NOT_RETURN_A_CERTIFICATE|the other side presented no usable certificate",
                "Insufficient buffer remaining for AEAD cipher fragment (2). Needs to be more than tag size (16)|the other side aborted the handshake",
                "not an SSL/TLS record: 48545450|the other side does not speak TLS",
                "something new|something new",
            })
    void soIsWhatThisSideMissed(String text, String sentence) {
        assertThat(HandshakeFailure.reason(new SSLException(text))).contains(sentence);
    }

    /** Native code puts a general sentence around it, and Java's search for a path its own below. */
    @Test
    void theJudgementOfACertificateCountsMost() {
        SSLException failure = new SSLHandshakeException("General OpenSslEngine problem");
        failure.initCause(new CertificateException("the certificate CN=x\n is revoked", new IOException("deeper")));

        assertThat(HandshakeFailure.reason(failure)).contains("the certificate CN=x is revoked");
    }

    @Test
    void whatIsNoMatterOfTlsIsLeftToOthers() {
        assertThat(HandshakeFailure.reason(new IOException("connection refused")))
                .isEmpty();
    }

    @Test
    void aChainOfCausesMayBiteItsTail() {
        IOException first = new IOException("first");
        first.initCause(new IOException("second", first));

        assertThat(HandshakeFailure.reason(first)).isEmpty();
    }
}
