package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.MachineKind;
import io.kvorum.e2e.fixtures.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server really takes the branches of the chosen {@link MachineKind}. */
public class MachineKindIT {
    @Test
    @EnabledOnOs(OS.LINUX)
    void threadsAndNativeLibrariesAreThoseOfTheChosenMachine(@TempDir Path directory) throws IOException {
        boolean large = MachineKind.chosen() == MachineKind.LARGE;
        String url = "https://127.0.0.1:" + ServerProcess.freePort();
        try (ServerProcess server = ServerProcess.in(
                        directory, "--auto-tls", "--listen-client-urls=" + url, "--advertise-client-urls=" + url)
                .start()) {
            Path process = Path.of("/proc", Long.toString(server.pid()));
            String libraries = Files.readString(process.resolve("maps"));

            assertThat(threadNames(process).contains("kvorum-raft"))
                    .as("a separate raft thread")
                    .isEqualTo(large);
            assertThat(libraries.contains("netty_transport_native_epoll"))
                    .as("epoll")
                    .isEqualTo(large);
            assertThat(libraries.contains("netty_tcnative")).as("BoringSSL").isEqualTo(large);
        }
    }

    private static List<String> threadNames(Path process) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            for (Path thread : threads.toList()) {
                try {
                    names.add(Files.readString(thread.resolve("comm")).strip());
                } catch (IOException exited) {
                    // Startup threads exit at any time.
                }
            }
        }
        return names;
    }
}
