package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.examples.singlefile.SingleFilePlugin;
import io.kvorum.examples.wholefile.WholeFilePlugin;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.ComponentException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new data directory, and a log that a member has left in {@code --wal-dir}. */
final class FoundLogTest {
    @TempDir
    Path directory;

    private Kvorum start(String data, String token) {
        return Kvorum.embedded()
                .plugin(new SingleFilePlugin())
                .plugin(new WholeFilePlugin())
                .dataDirectory(directory.resolve(data))
                .setting("wal-dir", directory.resolve("log").toString())
                .setting("wal", "single-file")
                .setting("storage", "whole-file")
                .setting("initial-cluster-token", token)
                .port(0)
                .start();
    }

    private long put(String data, String token) {
        try (Kvorum server = start(data, token);
                GrpcClient client = new GrpcClient(server.clientEndpoint())) {
            return client.put("key", "value");
        }
    }

    @Test
    void theSameMemberHasItsDataAgainAndAnotherIsRefused() {
        assertThat(put("first", "one")).isEqualTo(2);
        assertThatThrownBy(() -> put("second", "other"))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("the write-ahead log (setting(\"wal-dir\", ...)) belongs to another cluster")
                .hasMessageContaining("Choose an empty directory with setting(\"wal-dir\", ...)");
        assertThat(put("third", "one")).isEqualTo(3);
    }
}
