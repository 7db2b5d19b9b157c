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
