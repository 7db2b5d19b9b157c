package io.kvorum.e2e.client.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.CtlResult;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import io.kvorum.testing.TcpProxy;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The handshake takes longer than the default of {@code --dial-timeout}, as the first one with TLS can on a busy machine. */
final class SlowHandshakeIT {
    private final Kvorum server = Kvorum.embedded()
            .inMemory()
            .port(0)
            .setting("peer-transport", "none")
            .start();
    private final TcpProxy proxy = new TcpProxy(0, connection -> {
        Await.pause(Duration.ofSeconds(3));
        connection.relay(
                URI.create(server.clientEndpoint()).getPort(), InputStream::transferTo, InputStream::transferTo);
    });
    private final String endpoint = "127.0.0.1:" + proxy.port();

    @AfterEach
    void stop() {
        proxy.close();
        server.close();
    }

    @Test
    void aLongCommandTimeoutLeavesTimeToConnect() {
        CtlResult result = CtlResult.run(endpoint, "--command-timeout=60s", "endpoint", "health");

        assertThat(result.status()).as(result.error()).isZero();
    }

    @Test
    void anExplicitDialTimeoutApplies() {
        CtlResult result = CtlResult.run(endpoint, "--command-timeout=60s", "--dial-timeout=100ms", "get", "key");

        assertThat(result.error()).contains("no server is available", "timed out");
    }
}
