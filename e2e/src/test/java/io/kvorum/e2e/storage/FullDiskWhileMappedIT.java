package io.kvorum.e2e.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.benchmarks.server.ProgramRun;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Another program fills the log's disk while Chronicle Queue has a segment mapped, on file systems where a mapped write can fail. */
final class FullDiskWhileMappedIT {
    private static final String BYPASS = "instead of Chronicle Queue";

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0}, reflink copy: {1}")
    @CsvSource("xfs, true")
    void theMemberServesReadsAndRecovers(String fileSystem, boolean reflink) throws IOException {
        try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), FullDiskIT.DISK_MEBIBYTES, fileSystem)) {
            fillWhileMapped(disk, disk.root(), reflink);
        }
    }

    @Tag("deep")
    @ParameterizedTest(name = "{0}, reflink copy: {1}")
    @CsvSource("xfs, false")
    void soItDoesWithoutACopy(String fileSystem, boolean reflink) throws IOException {
        theMemberServesReadsAndRecovers(fileSystem, reflink);
    }

    @ParameterizedTest(name = "on {0}, reflink copy: {1}")
    @CsvSource("ext4, false")
    void soItDoesInAnOverlay(String fileSystem, boolean reflink) throws IOException {
        try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), FullDiskIT.DISK_MEBIBYTES, fileSystem)) {
            Path overlay = Files.createDirectory(directory.resolve("overlay"));
            StringJoiner layers = new StringJoiner(",");
            for (String layer : List.of("lowerdir", "upperdir", "workdir")) {
                layers.add(layer + "=" + Files.createDirectory(disk.root().resolve(layer)));
            }
            assumeTrue(
                    succeeds("mount", "-t", "overlay", "-o", layers.toString(), "overlay", overlay.toString()),
                    "may not mount an overlay here");
            try {
                fillWhileMapped(disk, overlay, reflink);
            } finally {
                assertThat(succeeds("umount", overlay.toString())).isTrue();
            }
        }
    }

    @Tag("deep")
    @ParameterizedTest(name = "on {0}, reflink copy: {1}")
    @CsvSource("xfs, true")
    void soItDoesInAnOverlayOnXfs(String fileSystem, boolean reflink) throws IOException {
        soItDoesInAnOverlay(fileSystem, reflink);
    }

    private void fillWhileMapped(SmallDisk disk, Path root, boolean reflink) throws IOException {
        Path segment = root.resolve("wal/seg-0000000000000001");
        try (ServerProcess server = ServerProcess.in(directory, "--wal-dir=" + root.resolve("wal"))
                        .start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            client.put("fill/0", "x0");
            assertThat(segment.resolve("metadata.cq4t")).as("Chronicle's table").exists();
            assertThat(server.log()).doesNotContain(BYPASS);
            if (reflink) {
                assertThat(succeeds("cp", "-r", "--reflink=always", segment.toString(), root + "/copy"))
                        .isTrue();
            }
            disk.fill();
            FullDiskIT.fillUseAndHeal(disk, server, client);
        }
    }

    private static boolean succeeds(String... command) throws IOException {
        return ProgramRun.of(List.of(command)).status() == 0;
    }
}
