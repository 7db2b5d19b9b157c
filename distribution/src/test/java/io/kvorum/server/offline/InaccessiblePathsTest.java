package io.kvorum.server.offline;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A loop of links stands in for a missing permission or a stale NFS handle, because it fails for root too. */
final class InaccessiblePathsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "defrag --data-dir=loop/data",
                "hashkv loop/backup.db",
                "snapshot status loop/backup.db",
                "snapshot restore loop/backup.db --data-dir=new",
                "salvage loop/data --output=new",
                "migrate --data-dir=loop/data --target-version=3.6",
                "migrate loop/data --output=new",
                "migrate data --wal-dir=loop/log --output=new"
            })
    void theCommandReportsTheRealError(String command, @TempDir Path directory) throws IOException {
        Files.createDirectory(directory.resolve("data"));
        Files.createSymbolicLink(directory.resolve("loop"), directory.resolve("loop"));

        CommandRun run = CommandRun.utl(directory, command);

        assertThat(run.error()).startsWith("Error: cannot access loop/");
        assertThat(run.status()).isEqualTo(1);
        assertThat(directory.resolve("new")).doesNotExist();
    }
}
