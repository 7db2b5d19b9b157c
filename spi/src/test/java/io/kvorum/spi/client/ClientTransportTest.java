package io.kvorum.spi.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.rpc.Services;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClientTransportTest {
    @Test
    void aTransportsOwnSchemeIsNotReportedAsUnencrypted() {
        ClientTransport transport = new ClientTransport() {
            @Override
            public void bind() {}

            @Override
            public List<String> boundUrls() {
                return List.of("https://a:1", "unixs:a", "http://a:1", "unix:a", "rediss://a:1");
            }

            @Override
            public void serve(Services services) {}

            @Override
            public void drain(Duration limit) {}

            @Override
            public void close() {}
        };
        assertThat(transport.boundUrls())
                .map(url -> transport.encryption(url).name())
                .containsExactly("TLS", "TLS", "NONE", "NONE", "UNKNOWN");
    }
}
