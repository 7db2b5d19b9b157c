package io.kvorum.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A discovery service that is not pinged, or not waited for as somebody imagined, still answers. */
@Timeout(90)
final class RegistryPingsTest {
    private final EmbeddedServers servers = new EmbeddedServers();

    @AfterEach
    void close() {
        servers.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "-1s", "1ns"})
    void c72_timesOfNothingSwitchPingsOffOrMeanTheDefault(String time) throws Exception {
        try (GrpcRegistry registry = new GrpcRegistry(Settings.of(
                "--discovery-endpoints=" + servers.inMemory().clientEndpoint(),
                "--discovery-token=t",
                "--discovery-request-timeout=0s",
                "--discovery-keepalive-time=" + time,
                "--discovery-keepalive-timeout=" + time))) {
            registry.put("/key", "value");
            assertThat(registry.get("/key")).contains("value");
        }
    }
}
