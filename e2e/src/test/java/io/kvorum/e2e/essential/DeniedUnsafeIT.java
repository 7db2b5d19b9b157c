package io.kvorum.e2e.essential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.ServerProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeniedUnsafeIT {
    @Test
    void theDefaultServerFallsBackToTheFileLog(@TempDir Path directory) throws Exception {
        assumeTrue(Runtime.version().feature() >= 23, "only Java 23 and later can deny sun.misc.Unsafe");
        // Large enough to be compressed into a value file
        String value = "YWJj".repeat(4_000);
        try (ServerProcess server = ServerProcess.in(directory)
                .variable(
                        "KVORUM_JAVA_OPTS",
                        PackagedServer.javaOptions("-Xmx256m") + " --sun-misc-unsafe-memory-access=deny")
                .start()) {
            post(server, "put", "{\"key\": \"YQ==\", \"value\": \"" + value + "\"}");
            assertThat(server.log())
                    .contains("using --wal=file instead of the default: log chronicle needs sun.misc.Unsafe");
            server.stop();
            assertThat(post(server.start(), "range", "{\"key\": \"YQ==\"}")).contains(value);
        }
    }

    private static String post(ServerProcess server, String method, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.endpoint() + "/v3/kv/" + method))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
