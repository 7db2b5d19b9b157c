package io.kvorum.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.FaultyVolume;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log's directory: who may be in it, and what it looks like. */
final class DirectoryTest {
    @TempDir
    private Path temporary;

    private Path directory;

    @BeforeEach
    void name() {
        directory = temporary.resolve("wal");
    }

    @Test
    void wal1_aSecondInstanceInThisProcessIsRefusedAgainAndAgain() {
        String pid = String.valueOf(ProcessHandle.current().pid());
        try (TestLog log = TestLog.open(directory)) {
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThatThrownBy(() -> TestLog.open(directory))
                        .isInstanceOf(ComponentException.class)
                        .hasMessageContaining(directory.toString())
                        .hasMessageContaining("pid " + pid);
            }
            log.append("a").sync();
        }
        TestLog.open(directory).close();
    }

    @Test
    void wal1_aSecondProcessIsRefusedEvenAfterASecondInstanceWas() throws Exception {
        try (TestLog log = TestLog.open(directory)) {
            assertThatThrownBy(() -> TestLog.open(directory)).isInstanceOf(ComponentException.class);
            assertThat(ChildJvm.run(LogKind.CHRONICLE, FactoryTest.FlagsProbe.class, directory.toString(), "CHRONICLE"))
                    .startsWith("refused:")
                    .contains("pid " + ProcessHandle.current().pid());
            log.append("a");
        }
    }

    @Test
    void wal1_theRefusalNamesTheProcessThatHoldsTheLog() throws Exception {
        Process holder = ChildJvm.start(LogKind.CHRONICLE, KillVictim.class, directory.toString(), "CHRONICLE");
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(holder.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(lines.readLine()).startsWith("opened");
            assertThatThrownBy(() -> TestLog.open(directory))
                    .isInstanceOf(ComponentException.class)
                    .hasMessageContaining("pid " + holder.pid());
        } finally {
            holder.destroyForcibly().waitFor();
        }
        TestLog.open(directory).close();
    }

    @Test
    void wal1_theDirectoryIsGivenBackWhenNothingIsBeingDeletedInIt() throws Exception {
        AtomicReference<TestLog> opened = new AtomicReference<>();
        Thread closer = new Thread(() -> opened.get().close(), "closer");
        CountDownLatch deleting = new CountDownLatch(1);
        AtomicBoolean deletedAfterwards = new AtomicBoolean();
        Volume files = new FaultyVolume() {
            @Override
            public boolean delete(Path path) throws IOException {
                if (Thread.currentThread() != closer && path.endsWith(SegmentLayout.SEGMENT_FILE)) {
                    deleting.countDown();
                    while (!isHeldUpByThisThread(closer) && closer.getState() != Thread.State.TERMINATED) {
                        Thread.onSpinWait();
                    }
                    deletedAfterwards.set(closer.getState() == Thread.State.TERMINATED);
                }
                return super.delete(path);
            }
        };
        opened.set(TestLog.open(directory, files));
        opened.get().fillSegment().fillSegment().sync();
        opened.get().log().releaseBefore(opened.get().log().appendedLsn());
        deleting.await();
        closer.start();
        closer.join();
        assertThat(deletedAfterwards).isFalse();
    }

    @Test
    void wal9_aSegmentThatCannotBeDeletedYetLeavesNoHole() throws IOException {
        Volume files = new SimulatedDisk(new SplittableRandom(1)).volume();
        SimulatedRuntime runtime = new SimulatedRuntime(new Simulation(1), "log", directory);
        WriteAheadLog log = TestLog.opener(
                        directory, LogKind.FILE.factory(ignored -> files), TestLog.SEGMENT_BYTES, runtime)
                .open((lsn, type, payload) -> {});
        for (int i = 0; i < 20; i++) {
            log.append((byte) 1, Bytes.wrap(new byte[100_000]));
        }
        Path second = SegmentLayout.directory(directory, 2);
        VolumeFile otherProgram = files.open(SegmentLayout.file(second), Volume.Mode.READ);

        log.read(1, 1, 1, (lsn, type, payload) -> {
            log.releaseBefore(log.sync());
            runtime.simulation().runFor(Duration.ofSeconds(1));
        });
        runtime.simulation().runFor(Duration.ofSeconds(1));

        assertThat(files.exists(SegmentLayout.directory(directory, 1))).isFalse();
        assertThat(files.exists(SegmentLayout.directory(directory, 3))).isTrue();
        otherProgram.close();
    }

    private static boolean isHeldUpByThisThread(Thread other) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(other.getId());
        return info != null && info.getLockOwnerId() == Thread.currentThread().getId();
    }

    @Test
    void onlyTheOwnerMayReadAnything() throws Exception {
        try (TestLog log = TestLog.open(directory)) {
            log.append("a").fillSegment();
        }
        // Closed, as a log in use makes its next segment at any time: Chronicle's files in it get their permissions
        // one after the other then, in a directory that is its owner's from the start
        try (var files = Files.walk(directory)) {
            List<Path> paths = files.toList();
            assertThat(paths).hasSizeGreaterThan(6);
            for (Path path : paths) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                        .as(path.toString())
                        .isEqualTo(Files.isDirectory(path) ? "rwx------" : "rw-------");
            }
        }
    }

    @Test
    void aSegmentIsItsOwnersBeforeChroniclePutsFilesIntoIt() throws Exception {
        Queue<String> seen = new ConcurrentLinkedQueue<>();
        Volume files = new FaultyVolume() {
            @Override
            public void createDirectory(Path created) throws IOException {
                super.createDirectory(created);
                seen.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(created)));
            }
        };
        try (TestLog log = TestLog.open(directory, files)) {
            log.append("a");
        }
        assertThat(seen).hasSizeGreaterThan(1).containsOnly("rwx------");
    }

    @Test
    void aLogOfALaterFormatIsRefused() throws Exception {
        try (TestLog log = TestLog.open(directory)) {
            log.append("a");
        }
        Files.writeString(directory.resolve("FORMAT"), "kvorum-wal-chronicle 2 0123456789abcdef\n");
        assertThatThrownBy(() -> TestLog.open(directory))
                .isInstanceOf(NewerDataException.class)
                .hasMessageContaining("has format 2");
    }

    @Test
    void aDirectoryThatCannotBeMadeIsNamed() throws Exception {
        Files.writeString(directory, "a file");
        assertThatThrownBy(() -> TestLog.open(directory))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining(directory.toString());
    }
}
