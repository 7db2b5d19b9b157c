package io.kvorum.server.preparation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Http;
import io.kvorum.server.Kvorum;
import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A call that is refused shows the JVM nothing of what it would have done. */
@Tag("slow")
final class TrainingTest {
    @Test
    void everyCallIsAnsweredAndUsersAreSwitchedOffAgain() throws Exception {
        Kvorum.Builder builder = Kvorum.embedded().inMemory().port(0);
        Training.SETTINGS.forEach(builder::setting);
        try (Kvorum server = builder.start()) {
            URI endpoint = URI.create(server.clientEndpoint());
            AtomicBoolean firstStep = new AtomicBoolean(true);
            Training.warmUp(endpoint, () -> firstStep.getAndSet(false));
            String metrics = Http.get(endpoint + "/metrics").body();
            assertThat(metrics.lines()
                            .filter(line -> line.startsWith("grpc_server_handled_total{") && !line.endsWith(" 0")))
                    .anyMatch(line -> line.contains("\"Authenticate\""))
                    .anyMatch(line -> line.contains("\"Unlock\""))
                    .anyMatch(line -> line.contains("\"Resign\""))
                    .allMatch(line -> line.contains("grpc_code=\"OK\"") || line.contains("bidi_stream"));
            assertThat(Http.post(endpoint + "/v3/auth/status", "{}").body()).doesNotContain("enabled");
        }
    }
}
