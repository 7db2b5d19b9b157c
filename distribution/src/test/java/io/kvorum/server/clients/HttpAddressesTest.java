package io.kvorum.server.clients;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.Kvorum;
import io.kvorum.spi.ComponentException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HttpAddressesTest {
    @ParameterizedTest
    @CsvSource({"grpc, listen-metrics-urls", "grpc, listen-client-http-urls", "grpc-direct, listen-metrics-urls"})
    void anAddressForHttpIsRefusedWithoutTheHttpTransport(String transport, String setting) {
        Kvorum.Builder server = Kvorum.embedded()
                .inMemory()
                .port(0)
                .setting("client-transports", transport)
                .setting(setting, "http://localhost:0");

        assertThatThrownBy(() -> server.start().close())
                .isInstanceOf(ComponentException.class)
                .hasMessageContainingAll("setting(\"" + setting, "setting(\"client-transports\"");
    }
}
