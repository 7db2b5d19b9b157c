package io.kvorum.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

final class OpenFileLimitTest {
    @TempDir
    Path directory;

    @Test
    @EnabledOnOs(LINUX)
    void linuxTellsTheSameLimitAsTheBean() {
        UnixOperatingSystemMXBean system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

        assertThat(OpenFileLimit.limitIn(Path.of("/proc/self/limits"))).hasValue(system.getMaxFileDescriptorCount());
    }

    @Test
    void theSoftLimitCounts() throws IOException {
        assertThat(OpenFileLimit.limitIn(
                        file("Max processes  5  6  processes\nMax open files   1024   4096   files\n")))
                .hasValue(1024);
    }

    @Test
    void withoutANumberNothingIsKnown() throws IOException {
        assertThat(OpenFileLimit.limitIn(directory.resolve("missing"))).isEmpty();
        assertThat(OpenFileLimit.limitIn(file("Max processes  5  6  processes\n")))
                .isEmpty();
        assertThat(OpenFileLimit.limitIn(file("Max open files   unlimited   unlimited   files\n")))
                .isEmpty();
    }

    @Test
    void connectionsLeaveRoomForTheStorageBesideTheFilesInUse() {
        for (long limit : new long[] {400, 1_024, 65_536, 1 << 20}) {
            OpenFileLimit files = new OpenFileLimit(limit);
            assertThat(200L + files.connections(200) + 2L * files.storageFiles())
                    .isEqualTo(limit);
        }
        assertThat(new OpenFileLimit(160).connections(150)).isPositive();
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("limits"), text);
    }
}
