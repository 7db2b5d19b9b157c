package io.kvorum.benchmarks.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The tests of the guard only ask for the target, so that even a broken guard cannot cause a shutdown. */
@Tag("slow")
final class LoopDiskTest {
    @BeforeEach
    void requireLoopDevices() {
        Optional<String> obstacle = PrivateMounts.obstacle(List.of(FileSystemType.values()), "xfs_io");
        assumeTrue(obstacle.isEmpty(), obstacle::get);
    }

    @Test
    void guardRefusesAnythingButTheMountedImage() throws IOException {
        try (PrivateMounts mounts = new PrivateMounts()) {
            LoopDisk disk = new LoopDisk(mounts, "disk", FileSystemType.EXT4, 16);
            Path target = disk.shutdownTarget();
            assertThat(mounts.fromOutside(target)).exists();
            assertThat(mounts.directory()).isEmptyDirectory();

            disk.close();
            assertThat(mounts.fromOutside(target)).doesNotExist();
            assertThatThrownBy(disk::shutdownTarget).hasMessageContaining("is on tmpfs, not in the image");

            LoopDisk other = new LoopDisk(mounts, "other", FileSystemType.EXT4, 16);
            mounts.run("mount", "--bind", other.root(), disk.root());
            mounts.run("touch", target);
            assertThatThrownBy(disk::shutdownTarget).hasMessageContainingAll("is on /dev/loop", "not in the image");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCutKeepsSyncedDataAndCannotBeSkipped(FileSystemType type) throws IOException {
        try (PrivateMounts mounts = new PrivateMounts();
                LoopDisk disk = new LoopDisk(mounts, "disk", type, 320)) {
            Path file = disk.root().resolve("file");
            Files.writeString(mounts.fromOutside(file), "synced");
            mounts.run("sync", file, disk.root());
            assertThatThrownBy(disk::remount).hasMessageContaining("did not shut down");

            disk.cutPower();
            disk.remount();

            assertThat(Files.readString(mounts.fromOutside(file))).isEqualTo("synced");
        }
    }
}
