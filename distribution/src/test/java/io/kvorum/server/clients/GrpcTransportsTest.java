package io.kvorum.server.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.Kvorum;
import io.kvorum.server.TestTimeouts;
import io.kvorum.spi.ComponentException;
import org.junit.jupiter.api.Test;

final class GrpcTransportsTest {
    private static Kvorum.Builder with(String transports) {
        return Kvorum.embedded().inMemory().port(0).setting("client-transports", transports);
    }

    @Test
    void theDirectTransportAcceptsTheGrpcSettingsAndServesTheEmbeddedClient() {
        try (Kvorum server = with("grpc-direct,http")
                .setting("grpc-reflection", "false")
                .setting("grpc-keepalive-min-time", "1s")
                .setting("max-concurrent-streams", "10")
                .clientOptions(TestTimeouts::extend)
                .start()) {
            assertThat(server.client().put("key", "value")).isEqualTo(2);
        }
    }

    @Test
    void selectingBothIsRejected() {
        assertThatThrownBy(() -> with("grpc-direct,http,grpc").start().close())
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("setting(\"client-transports\", ...) includes both grpc and grpc-direct");
    }

    @Test
    void theDirectTransportRejectsReflection() {
        assertThatThrownBy(() -> with("grpc-direct")
                        .setting("grpc-reflection", "true")
                        .start()
                        .close())
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("grpc-direct does not support setting(\"grpc-reflection\", ...)");
    }
}
