package io.kvorum.replication.driver.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.replication.driver.status.DriverMetrics;
import io.kvorum.replication.driver.status.DriverStatus;
import io.kvorum.replication.log.HardState;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.RecoveredState;
import io.kvorum.replication.membership.MembershipRecord;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.FixedWalContext;
import io.kvorum.tck.sim.SimulatedCrash;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.disk.DiskObserver;
import io.kvorum.tck.sim.disk.DiskStep;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import io.kvorum.tck.sim.disk.SimulatedWalFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What a crash in the midst of a batch leaves. */
final class LogWriterTest {
    private static final Path WAL = Path.of("/member/wal");
    private static final Bytes MEMBERS = new MembershipRecord(Membership.EMPTY, Bytes.EMPTY).encode();

    private final Simulation simulation = new Simulation(1);
    private SimulatedDisk disk;
    private int lives;

    @Test
    void anEntryThatIsOverruledIsNeverCalledCommittedByTheBatchThatOverrulesIt() {
        for (long step = 1; step < 40; step++) {
            RecoveredState recovered = crashAt(
                    step,
                    new StoreBatch(1, state(2, 1), entries(2, 1, 3), Optional.empty()),
                    new StoreBatch(2, state(3, 5), entries(3, 2, 5), Optional.empty()));
            long commit = recovered.hardState().commit();
            for (long index = 2; index <= commit; index++) {
                assertThat(recovered.termRuns().termAt(index))
                        .as("crash at step %d", step)
                        .isEqualTo(3);
            }
        }
    }

    @Test
    void aChangeOfMembersIsNeverFoundWithoutTheCommitOfTheOneBefore() {
        List<LogEntry> entries = List.of(
                new LogEntry(1, 1, LogEntry.Kind.MEMBERSHIP, MEMBERS),
                new LogEntry(2, 1, LogEntry.Kind.COMMAND, Bytes.EMPTY),
                new LogEntry(3, 1, LogEntry.Kind.MEMBERSHIP, MEMBERS),
                new LogEntry(4, 1, LogEntry.Kind.COMMAND, Bytes.EMPTY));
        for (long step = 1; step < 30; step++) {
            RecoveredState recovered = crashAt(step, new StoreBatch(1, state(1, 4), entries, Optional.empty()));
            if (recovered.termRuns().lastIndex() >= 3) {
                assertThat(recovered.hardState().commit())
                        .as("crash at step %d", step)
                        .isGreaterThanOrEqualTo(2);
            }
        }
    }

    @Test
    void con12_theFirstBatchIsDurableBeforeItIsSaidAndSaidBeforeAnybodyRelies() {
        disk = new SimulatedDisk(simulation.random("disk"));
        List<Long> relied = new ArrayList<>();
        LogWriter[] writer = new LogWriter[1];
        writer[0] = writer(newLife(), new LogReplay(AppliedState.NONE, Long.MAX_VALUE), () -> {
            relied.add(writer[0].durableSequence());
            disk.crash(CrashLoss.ALL_UNSYNCED);
        });
        writer[0].store(new StoreBatch(1, state(1, 1), entries(1, 1, 1), Optional.empty()));
        simulation.settle();
        assertThat(relied).containsExactly(0L);
        LogReplay replay = new LogReplay(AppliedState.NONE, Long.MAX_VALUE);
        open(newLife(), replay);
        assertThat(replay.index().lastIndex()).isEqualTo(1);
    }

    @Test
    void con12_aMemberThatCannotSaySoPromisesNothing() {
        disk = new SimulatedDisk(simulation.random("disk"));
        SimulatedRuntime runtime = newLife();
        List<String> halts = new ArrayList<>();
        runtime.onHalt(halt -> halts.add(halt.reason()));
        LogWriter writer = writer(runtime, new LogReplay(AppliedState.NONE, Long.MAX_VALUE), () -> {
            throw new ComponentException("the directory is read-only");
        });
        writer.store(new StoreBatch(1, state(1, 1), entries(1, 1, 1), Optional.empty()));
        simulation.settle();
        assertThat(halts).hasSize(1);
        assertThat(writer.durableSequence()).isZero();
    }

    @Test
    void theEntriesKeptForFollowersAreLimitedInBytes() {
        disk = new SimulatedDisk(simulation.random("disk"));
        LogWriter writer = writer(newLife(), new LogReplay(AppliedState.NONE, Long.MAX_VALUE), () -> {});
        writer.store(new StoreBatch(1, state(1, 1), entries(1, 1, 60), Optional.empty()));
        writer.store(new StoreBatch(2, state(2, 100), entries(2, 41, 100), Optional.empty()));
        simulation.settle();

        writer.machineIsDurable(10);
        simulation.settle();
        assertThat(writer.releasedIndex()).isZero();

        writer.machineIsDurable(45);
        simulation.settle();
        assertThat(writer.releasedIndex()).isEqualTo(35);

        writer.machineIsDurable(100);
        simulation.settle();
        assertThat(writer.releasedIndex()).isEqualTo(90);
    }

    @Test
    void aProtocolsValueSurvivesTheTruncationOfTheLog() {
        HardState withValue = new HardState(1, Optional.empty(), 900, Bytes.utf8("view 3"));
        disk = new SimulatedDisk(simulation.random("disk"));
        LogWriter writer = writer(newLife(), new LogReplay(AppliedState.NONE, Long.MAX_VALUE), () -> {});
        writer.store(new StoreBatch(1, withValue, entries(1, 1, 900), Optional.empty()));
        simulation.settle();
        writer.machineIsDurable(900);
        simulation.settle();
        disk.crash(CrashLoss.ALL_UNSYNCED);

        LogReplay replay = new LogReplay(new AppliedState(900, 1, Membership.EMPTY), Long.MAX_VALUE);
        open(newLife(), replay);

        assertThat(writer.releasedIndex()).isEqualTo(890);
        assertThat(replay.recovered().hardState()).isEqualTo(withValue);
    }

    @Test
    void theHardStateHasTheValueOnlyIfThereIsOne() {
        String plain = "0000000000000002" + "0000000000000007" + "0000000000000003";
        HardState withValue = new HardState(2, Optional.of(new MemberId(7)), 3, Bytes.utf8("v"));

        assertThat(LogRecords.encode(state(2, 3)).toByteArray())
                .isEqualTo(HexFormat.of().parseHex(plain));
        assertThat(LogRecords.decodeHardState(ByteBuffer.wrap(HexFormat.of().parseHex(plain + "0176"))))
                .isEqualTo(withValue);
        assertThat(withValue.samePromises(state(2, 3))).isFalse();
        assertThatThrownBy(() -> LogRecords.decodeHardState(
                        ByteBuffer.wrap(HexFormat.of().parseHex(plain + "0276"))))
                .isInstanceOf(NewerDataException.class);
    }

    private static HardState state(long term, long commit) {
        return new HardState(term, Optional.of(new MemberId(7)), commit);
    }

    private static List<LogEntry> entries(long term, long from, long to) {
        return LongStream.rangeClosed(from, to)
                .mapToObj(index -> new LogEntry(index, term, LogEntry.Kind.COMMAND, Bytes.utf8("x")))
                .toList();
    }

    /** Stores the batches until a step of the disk, after which the process is gone; what the next life finds. */
    private RecoveredState crashAt(long step, StoreBatch... batches) {
        disk = new SimulatedDisk(simulation.random("disk"));
        SimulatedRuntime runtime = newLife();
        LogReplay empty = new LogReplay(AppliedState.NONE, Long.MAX_VALUE);
        LogWriter writer = writer(runtime, empty, () -> {});
        long first = disk.steps();
        disk.observe(new DiskObserver() {
            @Override
            public void after(DiskStep done) {
                if (done.number() == first + step) {
                    runtime.crash();
                    disk.crash(CrashLoss.NOTHING);
                    throw new SimulatedCrash("at step " + step);
                }
            }
        });
        for (StoreBatch batch : batches) {
            writer.store(batch);
            simulation.settle();
        }
        disk.observe(new DiskObserver() {});
        disk.crash(CrashLoss.NOTHING);
        LogReplay replay = new LogReplay(AppliedState.NONE, Long.MAX_VALUE);
        open(newLife(), replay);
        return replay.recovered();
    }

    private LogWriter writer(SimulatedRuntime runtime, LogReplay empty, Runnable beforeFirstPromise) {
        return new LogWriter(
                runtime,
                runtime.lane("wal", 16),
                open(runtime, empty),
                empty.index(),
                empty.hardState(),
                5_000,
                10,
                new DriverMetrics("raft", runtime.metrics(), new DriverStatus()),
                runtime.lane("raft", 16).signal(() -> {}),
                beforeFirstPromise);
    }

    private SimulatedRuntime newLife() {
        lives++;
        return new SimulatedRuntime(simulation, "n" + lives, WAL.getParent());
    }

    private WriteAheadLog open(SimulatedRuntime runtime, LogReplay replay) {
        return new SimulatedWalFactory(disk)
                .create(Config.defaults(List.of()), new FixedWalContext(runtime, WAL, 1 << 20))
                .open(replay);
    }
}
