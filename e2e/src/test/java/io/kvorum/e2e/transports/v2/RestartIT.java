package io.kvorum.e2e.transports.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.ServerProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of the v2 API after a member was killed. */
final class RestartIT {
    @TempDir
    Path directory;

    @Test
    void v5_keysAndEventsSurviveAKill() {
        try (ServerProcess server =
                ServerProcess.in(directory, "--enable-v2=true").start()) {
            KeysClient keys = new KeysClient(server.endpoint());
            long first = KeysClient.index(keys.put("/a/b", "value=1"));
            keys.put("/a/b", "value=2");
            server.kill();
            server.start();
            assertThat(keys.get("/a/b").body()).contains("\"value\":\"2\"");
            assertThat(keys.get("/a/b?wait=true&waitIndex=" + first).body()).contains("\"value\":\"1\"");
            assertThat(KeysClient.index(keys.put("/a/c", "value=3"))).isEqualTo(first + 2);
        }
    }
}
