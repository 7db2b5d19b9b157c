package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.InterceptorContext;
import io.kvorum.spi.interceptor.InterceptorFactory;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class V2RefusalTest {
    @Test
    void aDeniedCallIsNoServerError() {
        try (Kvorum server = Kvorum.embedded()
                .inMemory()
                .port(0)
                .plugin(new DenyAll())
                .setting("interceptors", "deny")
                .setting("enable-v2", "true")
                .start()) {
            assertThat(List.of("keys/a", "members", "auth/users")).allSatisfy(path -> {
                var response = Http.get(server.clientEndpoint() + "/v2/" + path);
                assertThat(response.statusCode()).isEqualTo(401);
                assertThat(response.body()).contains("permission denied");
            });
        }
    }

    @Test
    void aReboundNameCannotReadV2WithAnyUserAgent() {
        try (Kvorum server = Kvorum.embedded()
                .inMemory()
                .port(0)
                .setting("enable-v2", "true")
                .setting("host-whitelist", "*,listed.example")
                .start()) {
            assertThat(List.of("/v2/keys/?recursive=true", "/%762/keys/", "/v2/auth/users", "/v2/machines"))
                    .allSatisfy(path -> assertThat(get(server, path, "Host: rebound.example:2379"))
                            .startsWith("HTTP/1.1 403"));
            assertThat(List.of(
                            "Host: localhost:2379",
                            "Host: 127.0.0.1",
                            "Host: [::1]:2379",
                            "Host: listed.example",
                            "Host: ",
                            "Host: tls-proxy.example\r\nSec-Fetch-Site: same-origin"))
                    .allSatisfy(headers ->
                            assertThat(get(server, "/v2/keys/", headers)).startsWith("HTTP/1.1 200"));
            assertThat(List.of("/version", "/health", "/v3/openapi.json"))
                    .allSatisfy(path -> assertThat(get(server, path, "Host: tunnel.example"))
                            .startsWith("HTTP/1.1 200"));
        }
    }

    /** The JDK's client cannot set the header {@code Host}. */
    private static String get(Kvorum server, String path, String headers) throws IOException {
        URI url = URI.create(server.clientEndpoint());
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            socket.setSoTimeout(90_000);
            String request =
                    "GET " + path + " HTTP/1.1\r\n" + headers + "\r\nUser-Agent: other\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static final class DenyAll implements KvorumPlugin, InterceptorFactory {
        @Override
        public String name() {
            return "deny";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<InterceptorFactory> interceptorFactories() {
            return List.of(this);
        }

        @Override
        public Interceptor create(Config config, InterceptorContext context) {
            return call -> call.refuse(ErrorCode.PERMISSION_DENIED.exception());
        }
    }
}
