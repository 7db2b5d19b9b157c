package io.kvorum.benchmarks.server;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JvmLogsTest {
    private static String safepoint(String operation, long millis) {
        return "[0.162s][info][safepoint] Safepoint \"" + operation + "\", At safepoint: 1 ns, Total: " + millis
                + "000000 ns\n";
    }

    @Test
    void eachPauseOfEachProcessCountsOnce(@TempDir Path directory) throws IOException {
        Path first;
        try (JvmLogs logs = new JvmLogs()) {
            String options = logs.enable(new ServerCommand("my server", 1, List.of(), directory))
                    .environment()
                    .get("KVORUM_JAVA_OPTS");
            String pattern =
                    options.substring(options.lastIndexOf(":file=") + ":file=".length(), options.lastIndexOf("::"));
            first = Path.of(pattern.replace("%p", "1"));
            assertThat(first.getFileName()).hasToString("my-server-jvm-1.log");
            assertThat(logs.takeLongestPause()).as("without a JVM").isNaN();

            Files.writeString(first, safepoint("SerialGCCollect", 90) + safepoint("Cleanup", 2));
            assertThat(logs.takeLongestPause()).isEqualTo(90);
            assertThat(logs.takeLongestPause()).isZero();

            Files.writeString(first, safepoint("Cleanup", 3), APPEND);
            Files.writeString(Path.of(pattern.replace("%p", "2")), safepoint("G1PauseRemark", 20));
            assertThat(logs.takeLongestPause()).isEqualTo(20);
        }
        assertThat(first.getParent()).doesNotExist();
    }
}
