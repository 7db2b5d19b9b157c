package io.kvorum.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.wal.WalFullException;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.FaultyVolume;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A disk that gets full under a log in use, on file systems that write in place and on those that do not. */
final class FileSystemsIT {
    private static final int RECORD_BYTES = 300;

    /** More than a segment takes, so that each disk is found to be full. */
    private static final int RECORDS_MAX = 2_000;

    @TempDir
    private Path temporary;

    @ParameterizedTest
    @CsvSource({"ext4,'',CHRONICLE", "ext4,'',FILE", "xfs,'',CHRONICLE", "btrfs,'',CHRONICLE"})
    void wal8_aFullDiskStopsAppendsOnlyAndHealsWhenSpaceReturns(String fileSystem, String options, LogKind kind)
            throws Exception {
        try (LoopDisk disk = LoopDisk.mount(temporary, fileSystem, options)) {
            fillUseAndHeal(disk, disk.root().resolve("wal"), kind, () -> true);
        }
    }

    @Tag("deep")
    @ParameterizedTest
    @CsvSource({
        "xfs,'',FILE",
        "overlay-on-ext4,'',CHRONICLE",
        "overlay-on-xfs,'',CHRONICLE",
        "overlay-on-btrfs,'',CHRONICLE",
        "btrfs,',compress-force=zstd',CHRONICLE",
        "btrfs,',datacow,autodefrag',FILE"
    })
    void wal8_aFullDiskHealsInOverlaysAndWithOtherOptions(String fileSystem, String options, LogKind kind)
            throws Exception {
        wal8_aFullDiskStopsAppendsOnlyAndHealsWhenSpaceReturns(fileSystem, options, kind);
    }

    @ParameterizedTest
    @CsvSource({"ext4,true", "xfs,true", "overlay-on-ext4,true", "overlay-on-xfs,true", "btrfs,false"})
    void chronicleWritesByDefaultWhereThatIsSafe(String fileSystem, boolean mapped) throws Exception {
        try (LoopDisk disk = LoopDisk.mount(temporary, fileSystem, "");
                TestLog log = TestLog.open(disk.root().resolve("wal"))) {
            log.append("first").sync();
            assertThat(SegmentLayout.directory(disk.root().resolve("wal"), 1)
                            .resolve(SegmentLayout.CHRONICLE_TABLE)
                            .toFile()
                            .exists())
                    .isEqualTo(mapped);
        }
    }

    /** A snapshot has a file written elsewhere once more, also one that is marked to be written in place. */
    @Test
    void wal8_aSnapshotOfTheFileSystemDoesNoHarm() throws Exception {
        try (LoopDisk disk = LoopDisk.mount(temporary, "btrfs", "")) {
            String snapshot = disk.root().resolve("snapshot").toString();
            fillUseAndHeal(
                    disk,
                    disk.root().resolve("wal"),
                    LogKind.CHRONICLE,
                    () -> LoopDisk.run(
                            "btrfs", "subvolume", "snapshot", disk.root().toString(), snapshot));
        }
    }

    /** A copy that shares its blocks does the same on a file system that writes in place otherwise. */
    @ParameterizedTest
    @ValueSource(strings = {"xfs", "overlay-on-xfs"})
    void wal8_aCopyThatSharesBlocksDoesNoHarm(String fileSystem) throws Exception {
        try (LoopDisk disk = LoopDisk.mount(temporary, fileSystem, "")) {
            fillUseAndHeal(disk, disk.root().resolve("wal"), LogKind.CHRONICLE, () -> reflinkLog(disk));
        }
    }

    /** System calls must find the shortage where the free space does not show it, as with a user's quota. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void wal8_aMappedWriteNeverMeetsSharedBlocksOnAFullDisk(boolean shortageIsHidden) throws Exception {
        try (LoopDisk disk = LoopDisk.mount(temporary, "xfs", "")) {
            Path directory = disk.root().resolve("wal");
            long last;
            // FaultyVolume reports unlimited free space.
            try (TestLog log = TestLog.open(directory, shortageIsHidden ? new FaultyVolume() : Volume.local())) {
                log.append("x".repeat(20_000)).sync().append("second");
                assertThat(reflinkLog(disk)).isTrue();
                disk.fill();
                last = appendUntilFull(log.log());
                disk.makeRoom();
                log.append("after").sync();
            }
            try (TestLog log = TestLog.open(directory)) {
                assertThat(log.replayed()).hasSize((int) last + 1).endsWith("after");
            }
        }
    }

    /** Only the first segment, because the log creates and deletes files in the next one at any time. */
    private static boolean reflinkLog(LoopDisk disk) throws IOException {
        Path segment = SegmentLayout.directory(disk.root().resolve("wal"), 1);
        return LoopDisk.run("cp", "-r", "--reflink=always", segment.toString(), disk.root() + "/copy");
    }

    /** English where the machine has no other language. */
    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void wal8_aQuotaIsLackOfSpaceInAnyLanguage(String language) throws Exception {
        try (LoopDisk disk = LoopDisk.mount(temporary, "btrfs", "")) {
            String root = disk.root().toString();
            assumeTrue(LoopDisk.run("btrfs", "quota", "enable", root), "no quotas on btrfs");
            assertThat(LoopDisk.run("btrfs", "qgroup", "limit", "20M", root)).isTrue();
            String said = ChildJvm.runIn(
                    language, FullDiskVictim.class, disk.root().resolve("wal").toString());
            assertThat(said).startsWith("full: ");
        }
    }

    private interface Share {
        boolean share() throws IOException;
    }

    private static void fillUseAndHeal(LoopDisk disk, Path directory, LogKind kind, Share share) throws Exception {
        long last;
        try (TestLog opened = TestLog.open(directory, kind)) {
            WriteAheadLog log = opened.append("first").sync().log();
            assumeTrue(share.share(), "this file system shares no blocks here");
            disk.fill();
            last = appendUntilFull(log);
            assertThat(log.sync()).isEqualTo(last);
            assertThat(opened.read(1)).hasSize((int) last);
        }
        try (TestLog opened = TestLog.open(directory, kind)) {
            assertThat(opened.replayed()).hasSize((int) last);
            WriteAheadLog log = opened.log();
            assertThat(appendUntilFull(log)).isEqualTo(last);
            disk.makeRoom();
            assertThat(opened.append("x").log().sync()).isEqualTo(last + 1);
            disk.fill();
            last = appendUntilFull(log);
            disk.makeRoom();
            assertThat(opened.append("after").log().sync()).isEqualTo(last + 1);
            assertThat(opened.read(last + 1)).containsExactly("after");
        }
        try (TestLog opened = TestLog.open(directory, kind)) {
            assertThat(opened.replayed()).hasSize((int) last + 1).endsWith("after");
        }
    }

    /** Different lengths, so that what was written of a refused record shows if it is not covered. */
    private static long appendUntilFull(WriteAheadLog log) {
        for (int i = 0; i < RECORDS_MAX; i++) {
            try {
                byte[] record = new byte[RECORD_BYTES + i];
                Arrays.fill(record, (byte) 'r');
                log.append((byte) 1, Bytes.wrap(record));
                if (i % 10 == 0) {
                    log.sync();
                }
            } catch (WalFullException full) {
                return log.appendedLsn();
            }
        }
        throw new AssertionError("never full");
    }
}
