package io.kvorum.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalFailedException;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.FaultyVolume;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A mapped write on XFS fails despite the guards: a reflink copy and an undetected shortage arrive between two checks. */
final class MappedWriteIT {
    private static final int RECORDS = 40_000;

    @Test
    @Timeout(300)
    void wal7_aFailedMappedWriteStopsTheLogAndLosesNothingThatWasSynced(@TempDir Path temporary) throws Exception {
        try (LoopDisk disk = LoopDisk.mount(temporary, "xfs", "")) {
            Path directory = disk.root().resolve("wal");
            Process writer = ChildJvm.start(LogKind.CHRONICLE, MappedWriteIT.class, directory.toString());
            try (BufferedReader output = writer.inputReader()) {
                assertThat(output.readLine()).isEqualTo("ready");
                Path segment = SegmentLayout.directory(directory, 1);
                assertThat(segment.resolve(SegmentLayout.CHRONICLE_TABLE)).exists();
                assertThat(LoopDisk.run(
                                "cp",
                                "--reflink=always",
                                SegmentLayout.file(segment).toString(),
                                disk.root() + "/copy"))
                        .isTrue();
                disk.fill();
                writer.getOutputStream().close();

                String rest = output.lines().collect(Collectors.joining("\n"));
                System.out.println(rest);
                assertThat(rest).doesNotContain("synced").containsPattern("unsafe memory access|SIGBUS|did not reach");
                assertThat(writer.waitFor()).isNotZero();
            } finally {
                writer.destroyForcibly().waitFor();
            }
            disk.makeRoom();
            try (TestLog log = TestLog.open(directory)) {
                assertThat(log.replayed()).hasSize(RECORDS).endsWith("record " + RECORDS);
            }
        }
    }

    /** Writes records, and one more when its input is closed. Argument: the log's directory. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        WalFactory factory = LogKind.CHRONICLE.factory(local -> new UndetectedShortage());
        Config config = Config.builder(factory.configKeys()).build();
        // Its lanes never run, so no background work frees or takes space.
        NodeRuntime runtime = new SimulatedRuntime(new Simulation(1), "writer", directory);
        WriteAheadLog log = factory.create(config, TestLog.context(directory, runtime, 1024))
                .open((lsn, type, payload) -> {});
        try {
            for (int i = 1; i < RECORDS; i++) {
                log.append((byte) 1, Bytes.utf8("record " + i));
            }
            log.sync();
            // The first append after a sync begins with a system call, which would fail before the mapped write.
            log.append((byte) 1, Bytes.utf8("record " + RECORDS));
            System.out.println("ready");
            System.in.readAllBytes();
            log.append((byte) 1, Bytes.utf8("one more"));
            log.sync();
            System.out.println("synced");
        } catch (WalFailedException | InternalError failure) {
            failure.printStackTrace(System.out);
            Runtime.getRuntime().halt(1);
        }
    }

    /** Reports unlimited free space, and skips the rewrites of a first byte with which the guard reserves pages. */
    private static final class UndetectedShortage extends FaultyVolume {
        @Override
        protected synchronized void write(Path path, VolumeFile file, ByteBuffer source, long position)
                throws IOException {
            if (position != 0 || source.remaining() != 1) {
                file.write(source, position);
            }
        }
    }
}
