package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.config.source.ConfigurationException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EmbeddedClusterTest {
    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.2:2380, http://127.0.0.2:2380",
        "http://localhost:2380, http://localhost:2380",
        "https://[::1]:2380, https://[::1]:2380",
        "https://app-0.example:2380, https://0.0.0.0:2380"
    })
    void listensAtItsOwnUrlUnlessThatHasAHostName(String url, String listen) {
        assertThat(EmbeddedCluster.settings("b", Map.of("b", url, "a", "http://127.0.0.1:1")))
                .containsEntry("name", "b")
                .containsEntry("listen-peer-urls", listen)
                .containsEntry("initial-advertise-peer-urls", url)
                .containsEntry("initial-cluster", "a=http://127.0.0.1:1,b=" + url);
    }

    @Test
    void reportsAllMistakesTogether() {
        Map<String, String> members =
                Map.of("a", "http://localhost:1", "b", "https://LOCALHOST:1", "c,d", "http://localhost:2");
        assertThatThrownBy(() -> Kvorum.embedded().cluster("x", members))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(
                        "\"x\" is not among the cluster's members [a, b, c,d]",
                        "\"a\" and \"b\" have the same peer address localhost:1",
                        "name \"c,d\" is invalid");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost:1",
                "http://localhost",
                "http://0.0.0.0:1",
                "http://:1",
                "http://localhost:0",
                "unix://a"
            })
    void rejectsAUrlThatOthersCannotConnectTo(String url) {
        assertThatThrownBy(() -> Kvorum.embedded().cluster("a", Map.of("a", url)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("the peer URL of member \"a\" is invalid", url);
    }
}
