package io.kvorum.e2e.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Http;
import io.kvorum.examples.guard.GuardPlugin;
import io.kvorum.server.Kvorum;
import org.junit.jupiter.api.Test;

/** The example interceptor works in a server as its page describes. */
final class GuardExampleTest {
    @Test
    void onlyRangeDeletesAreRefused() {
        try (Kvorum server = Kvorum.embedded()
                .inMemory()
                .port(0)
                .plugin(new GuardPlugin())
                .setting("interceptors", "guard")
                .setting("interceptor-guard-user", "admin")
                .start()) {
            String delete = server.clientEndpoint() + "/v3/kv/deleterange";
            assertThat(Http.post(delete, "{\"key\":\"YQ==\"}").statusCode()).isEqualTo(200);
            assertThat(Http.post(delete, "{\"key\":\"YQ==\",\"range_end\":\"Yg==\"}")
                            .body())
                    .contains("etcdserver: permission denied");
        }
    }
}
