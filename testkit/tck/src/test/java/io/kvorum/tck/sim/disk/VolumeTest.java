package io.kvorum.tck.sim.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeDecorator;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFullException;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VolumeTest {
    @TempDir
    Path directory;

    private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));

    @Test
    void simulatedFilesBehaveLikeLocalOnes() throws IOException {
        compareWithLocal(disk.volume());
    }

    @Test
    void readOnlyFilesBehaveLikeLocalOnesAndStayUnchanged() throws IOException {
        compareWithLocal(Volumes.readOnly(Volume.local()));
    }

    private void compareWithLocal(Volume volume) throws IOException {
        byte[] original = "original".repeat(2_000).getBytes(StandardCharsets.US_ASCII);
        Path path = Files.write(directory.resolve("file"), original);
        disk.volume().createDirectory(directory);
        Volumes.replace(disk.volume(), path, original);

        SplittableRandom random = new SplittableRandom(1);
        Path model = Files.write(directory.resolve("model"), original);
        try (VolumeFile file = volume.open(path, Volume.Mode.WRITE);
                VolumeFile local = Volume.local().open(model, Volume.Mode.WRITE)) {
            for (int i = 0; i < 200; i++) {
                byte[] bytes = new byte[random.nextInt(9_000)];
                random.nextBytes(bytes);
                int length = random.nextInt(30_000);
                int position = random.nextInt(20_000);
                for (VolumeFile each : List.of(file, local)) {
                    each.truncate(length);
                    each.write(ByteBuffer.wrap(bytes), position);
                }
                assertThat(Volumes.read(volume, path)).isEqualTo(Files.readAllBytes(model));
            }
        }
        volume.delete(path);
        assertThat(path).hasBinaryContent(original);
    }

    @Test
    void aPowerFailureKeepsAnySubsetOfUnsyncedSectorsAndNames() throws IOException {
        Set<String> outcomes = new HashSet<>();
        for (int i = 0; i < 2_000; i++) {
            Volumes.deleteRecursively(disk.volume(), directory);
            Volumes.createDirectoryDurably(disk.volume(), directory);
            Path file = directory.resolve("file");
            Volumes.replace(disk.volume(), file, new byte[1024]);
            disk.volume().open(file, Volume.Mode.WRITE).write(ByteBuffer.wrap(new byte[] {1, 1}), 511);
            disk.volume().createDirectory(directory.resolve("a"));
            disk.volume().createDirectory(directory.resolve("b"));
            disk.crash(CrashLoss.RANDOM);
            byte[] left = Volumes.read(disk.volume(), file);
            outcomes.add(disk.volume().list(directory) + " " + left[511] + left[512]);
        }
        assertThat(outcomes).hasSize(16);
    }

    @Test
    void theSimulatedVolumeRefusesChangesToOpenFilesAndWritesBeyondItsCapacity() throws IOException {
        Volume volume = disk.volume();
        Path path = directory.resolve("file");
        volume.createDirectory(directory);
        try (VolumeFile file = volume.open(path, Volume.Mode.CREATE)) {
            assertThatThrownBy(() -> volume.delete(path)).hasMessageContaining("is open");
            assertThatThrownBy(() -> Volumes.replace(volume, path, new byte[0])).hasMessageContaining("is open");
            disk.setCapacity(4096);
            assertThatThrownBy(() -> file.write(ByteBuffer.allocate(5_000), 0)).isInstanceOf(VolumeFullException.class);
        }
        volume.delete(path);
        assertThat(volume.usableBytes(directory)).isEqualTo(4096);
    }

    @Test
    void aDirectoryCanBeCreatedInAnUnreadableParent() throws IOException {
        Volume volume = new VolumeDecorator(disk.volume()) {
            @Override
            public void syncDirectory(Path parent) throws IOException {
                throw new AccessDeniedException(parent.toString());
            }
        };
        Volumes.createDirectoryDurably(volume, directory);
        assertThat(volume.isDirectory(directory)).isTrue();
    }

    @Test
    void aSyncDelaysItsLane() {
        Simulation simulation = new Simulation(1);
        Lane lane = new SimulatedRuntime(simulation, "node", directory).lane("lane", 2);
        disk.setSyncLatency(simulation, Duration.ofMillis(5));
        long start = simulation.nanoseconds();
        AtomicLong next = new AtomicLong();
        lane.offer(() -> disk.open(directory).sync());
        lane.offer(() -> next.set(simulation.nanoseconds()));
        simulation.runFor(Duration.ofSeconds(1));
        assertThat(next).hasValue(start + 5_000_000);
    }

    @Test
    void theQuotaErrorsOfMuslAndGlibcMeanAFullDisk() {
        assertThat(Stream.of("Quota exceeded", "Disk quota exceeded", "Input/output error")
                        .map(text -> VolumeFullException.isReportedBy(new IOException(text))))
                .containsExactly(true, true, false);
    }
}
