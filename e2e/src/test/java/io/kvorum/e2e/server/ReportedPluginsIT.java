package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.ReportedPlugins;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.server.plugin.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The check that guards the runs with other plug-ins can fail. */
final class ReportedPluginsIT {
    private static final Map<Port, String> FILE_LOG = Map.of(Port.WAL, "file");

    @Test
    void itFailsWithoutAMemberAndWithOneMemberThatRunsAnotherPlugIn(@TempDir Path directory) throws IOException {
        try (ReportedPlugins reported = ReportedPlugins.collect();
                EmbeddedServers servers = new EmbeddedServers()) {
            assertThatThrownBy(() -> reported.assertExactly(FILE_LOG)).isInstanceOf(AssertionError.class);

            servers.durable(directory.resolve("embedded"), "wal", "file");
            reported.assertExactly(FILE_LOG);

            try (ServerProcess server =
                    ServerProcess.in(directory, "--wal=chronicle").start()) {
                server.stop();
            }
            assertThatThrownBy(() -> reported.assertExactly(FILE_LOG)).hasMessageContaining("chronicle");
        }
    }
}
