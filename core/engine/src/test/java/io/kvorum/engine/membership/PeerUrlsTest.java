package io.kvorum.engine.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class PeerUrlsTest {
    @Test
    void r272_schemesAreStoredInLowerCase() {
        assertThat(PeerUrls.of(List.of(" HTTPS://B:1", "http://a:1", "Unix://C:1")))
                .containsExactly("http://a:1", "https://B:1", "unix://C:1");
    }
}
