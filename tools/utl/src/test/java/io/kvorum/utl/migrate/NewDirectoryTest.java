package io.kvorum.utl.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NewDirectoryTest {
    @Test
    void keepsAUsersDirectoryWithASimilarName(@TempDir Path home) throws IOException {
        Path kept = Files.writeString(
                Files.createDirectory(home.resolve("data.part")).resolve("file"), "kept");

        try (NewDirectory directory = new NewDirectory(Volume.local(), home.resolve("data"))) {
            directory.finish();
        }

        assertThat(kept).hasContent("kept");
        assertThat(home.resolve("data")).isEmptyDirectory();
    }

    @Test
    void refusesASecondWriterAndLeavesTheFirstOnesFiles(@TempDir Path home) throws IOException {
        Path target = home.resolve("data");
        try (NewDirectory first = new NewDirectory(Volume.local(), target)) {
            Files.writeString(first.path().resolve("file"), "kept");

            assertThatThrownBy(() -> new NewDirectory(Volume.local(), target))
                    .hasMessageContaining("another command is writing " + target);
            first.finish();
        }

        assertThat(target.resolve("file")).hasContent("kept");
        assertThat(home.toFile().list()).containsExactly("data");
    }

    /** As on a file system without locks. */
    @Test
    void writesTheDirectoryIfItsLockIsUnavailable(@TempDir Path home) throws IOException {
        Files.createDirectory(home.resolve("data.kvorumutl-lock"));

        try (NewDirectory directory = new NewDirectory(Volume.local(), home.resolve("data"))) {
            directory.finish();
        }

        assertThat(home.toFile().list()).containsExactly("data");
    }

    @Test
    void removesWhatAKilledCommandHasLeft(@TempDir Path home) throws IOException {
        Files.createFile(
                Files.createDirectory(home.resolve("data.kvorumutl-unfinished")).resolve("file"));
        Files.createFile(home.resolve("data.kvorumutl-lock"));

        try (NewDirectory directory = new NewDirectory(Volume.local(), home.resolve("data"))) {
            directory.finish();
        }

        assertThat(home.resolve("data")).isEmptyDirectory();
        assertThat(home.toFile().list()).containsExactly("data");
    }

    @Test
    void aFinishedDirectorySurvivesAPowerFailure() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(new Random(1));
        Path target = Path.of("/new/parent/data");
        try (NewDirectory directory = new NewDirectory(disk.volume(), target)) {
            Volumes.replace(disk.volume(), directory.path().resolve("file"), new byte[] {7});
            directory.finish();
        }

        disk.crash(CrashLoss.ALL_UNSYNCED);

        assertThat(Volumes.read(disk.volume(), target.resolve("file"))).containsExactly(7);
    }
}
