package io.kvorum.tck.certificate;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.security.PublicKey;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class TestAuthorityTest {
    /** Members that a test starts at once get their certificates at once. */
    @Test
    @Tag("slow")
    void certificatesThatAreIssuedAtOnceAreAllSigned() {
        TestAuthority authority = new TestAuthority("authority");
        PublicKey key = authority.own().certificate().getPublicKey();
        List<IssuedCertificate> issued = IntStream.range(0, 2_000)
                .parallel()
                .mapToObj(number -> authority.issue("member" + number))
                .toList();
        for (IssuedCertificate one : issued) {
            assertThatCode(() -> one.certificate().verify(key)).doesNotThrowAnyException();
        }
    }
}
