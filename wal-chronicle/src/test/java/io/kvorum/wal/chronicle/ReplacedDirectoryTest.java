package io.kvorum.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A volume with another log is mounted over an open one. */
final class ReplacedDirectoryTest {
    @Test
    void theOtherLogStaysIntact(@TempDir Path home) throws IOException {
        Path volume = home.resolve("volume");
        try (TestLog other = TestLog.open(volume, LogKind.FILE)) {
            other.append("acknowledged").sync();
        }
        Path mountPoint = Files.createDirectory(home.resolve("wal"));
        Throwable failure;
        try (TestLog hidden = TestLog.open(mountPoint, LogKind.FILE)) {
            hidden.append("stale");
            Files.move(mountPoint, home.resolve("hidden"));
            Files.move(volume, mountPoint);
            failure = catchThrowable(hidden::sync);
        }

        try (TestLog other = TestLog.open(mountPoint, LogKind.FILE)) {
            assertThat(other.replayed()).containsExactly("acknowledged");
        }
        assertThat(failure).rootCause().hasMessageContaining("was replaced");
    }
}
