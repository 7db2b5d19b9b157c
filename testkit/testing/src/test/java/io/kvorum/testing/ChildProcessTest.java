package io.kvorum.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChildProcessTest {
    @Test
    void aServerEndsWithTheJvmThatStartedItAlsoIfThatIsKilled(@TempDir Path directory) {
        assumeTrue(
                ProcessHandle.current().parent().isPresent(), "on Linux, the JDK needs /proc to find other processes");
        List<String> command = new ArrayList<>(ChildProcess.server());
        command.set(command.size() - 1, AbandonedServer.class.getName());
        try (ChildProcess parent = ChildProcess.start(command, directory, directory.resolve("parent.log"), Map.of())) {
            ProcessHandle server =
                    Await.answer(Duration.ofSeconds(90), parent::log, () -> AbandonedServer.serverIn(parent.log()));
            try {
                parent.kill();
                Await.until(() -> "the end of process " + server.pid(), () -> !server.isAlive());
            } finally {
                server.destroyForcibly();
            }
        }
    }
}
