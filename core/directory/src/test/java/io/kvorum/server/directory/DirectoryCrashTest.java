package io.kvorum.server.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.kvorum.spi.MemberId;
import io.kvorum.tck.sim.SimulatedCrash;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.disk.DiskObserver;
import io.kvorum.tck.sim.disk.DiskStep;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class DirectoryCrashTest {
    private static final Path DATA = Path.of("/simulated/data");
    private static final NodeIdentity BEGUN =
            new NodeIdentity(1, new MemberId(2), "raft", "file", "mapdb", NodeIdentity.Stage.BEGUN);
    private static final List<Consumer<DataDirectory>> CHANGES = List.of(
            directory -> directory.write(BEGUN),
            directory -> directory.reach(NodeIdentity.Stage.STARTED),
            directory -> directory.markLost("first"),
            DataDirectory::clearLostMark,
            directory -> directory.markLost("second"),
            DataDirectory::moveDataAside,
            directory -> directory.write(BEGUN));

    private static DataDirectory open(SimulatedDisk disk) {
        return DataDirectory.open(disk.volume(), InstantSource.fixed(Instant.EPOCH), DATA, Optional.empty(), false);
    }

    private static String stateOf(DataDirectory directory) {
        return directory.identity() + " " + directory.lostMark();
    }

    @ParameterizedTest
    @EnumSource
    void eachChangeIsAtomicAndWhatAStartFindsIsDurable(CrashLoss loss) {
        SimulatedDisk reference = new SimulatedDisk(new SplittableRandom(0));
        List<String> states = changeUntil(Long.MAX_VALUE, reference);
        for (int seed = 0; seed < 5 * reference.steps(); seed++) {
            SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(seed));
            int reached = changeUntil(1 + seed % reference.steps(), disk).size();
            disk.crash(loss);
            String found = stateOf(open(disk));
            assertThat(found).as("seed %d", seed).isIn(states.subList(Math.max(0, reached - 1), reached + 1));
            disk.crash(CrashLoss.ALL_UNSYNCED);
            assertThat(stateOf(open(disk)))
                    .as("seed %d, after a power failure", seed)
                    .isEqualTo(found);
        }
    }

    /** Returns the states that the directory had before the crash. */
    private static List<String> changeUntil(long crashStep, SimulatedDisk disk) {
        disk.observe(new DiskObserver() {
            @Override
            public void before(DiskStep step) {
                if (step.number() == crashStep) {
                    throw new SimulatedCrash("planned");
                }
            }
        });
        List<String> states = new ArrayList<>();
        try (DataDirectory directory = open(disk)) {
            states.add(stateOf(directory));
            for (Consumer<DataDirectory> change : CHANGES) {
                change.accept(directory);
                states.add(stateOf(directory));
            }
            return states;
        } catch (SimulatedCrash planned) {
            return states;
        }
    }

    @Test
    void aFullDiskPreventsNeitherAnUpgradeNorTheMarkOfLostData() {
        SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(0));
        DataDirectory directory = open(disk);
        directory.write(BEGUN);
        disk.setCapacity(disk.used());
        directory.noteRelease("Kvorum 2");
        directory.markLost("rolled back");
        disk.crash(CrashLoss.ALL_UNSYNCED);
        assertThat(open(disk).lostMark()).contains("the disk was too full to record the reason");
    }

    @Test
    void aFullDiskPostponesTheRecordOfAnEra() {
        SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(0));
        DataDirectory directory = open(disk);
        directory.write(BEGUN);
        disk.setCapacity(disk.used());

        directory.noteEras("era");
        assertThat(directory.identity()).contains(BEGUN);

        disk.setCapacity(Long.MAX_VALUE);
        disk.crash(CrashLoss.ALL_UNSYNCED);
        DataDirectory restarted = open(disk);
        assertThat(restarted.identity()).contains(BEGUN);
        restarted.noteEras("era");
        assertThat(restarted.identity()).contains(BEGUN.withEras("era"));
    }

    @Test
    void aFullDiskDoesNotPreventTheFirstStartThatRecordsTheLogDirectory(@TempDir Path logDirectory) {
        SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(0));
        DataDirectory directory = DataDirectory.open(
                disk.volume(), InstantSource.fixed(Instant.EPOCH), DATA, Optional.of(logDirectory), false);
        directory.write(BEGUN);
        disk.setCapacity(disk.used());

        assertThatCode(directory::noteWalDirectory).doesNotThrowAnyException();
    }
}
