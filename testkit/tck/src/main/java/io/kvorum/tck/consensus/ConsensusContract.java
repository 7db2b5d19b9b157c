package io.kvorum.tck.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.tck.sim.SimulatedCrash;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.disk.DiskObserver;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * What every consensus algorithm does with one voter (CON-2 to CON-7, and restart). Extend it, name your factory, and
 * run it.
 *
 * <p>The algorithm runs in a {@link io.kvorum.tck.sim.Simulation} on a simulated log and network: it must take time,
 * threads and chance from its runtime only, and {@code start}, which is called outside all lanes, must not wait for one.
 * For one that has threads or files of its own there is {@link RealTimeConsensusContract}. An instance serves one test;
 * {@link #factory()} is called once for it.
 */
public abstract class ConsensusContract extends SingleVoterContract {
    @RegisterExtension
    final TimeLimit limit = timeLimit();

    /** Seed of the simulated world. */
    protected long seed() {
        return 1;
    }

    TimeLimit timeLimit() {
        return TimeLimit.simulated();
    }

    @Override
    final SingleMember newMember(ConsensusFactory factory, Config config, int world) {
        return new SimulatedMember(new Simulation(seed() + world), factory, config);
    }

    private SimulatedMember newMember(long worldSeed) {
        return new SimulatedMember(new Simulation(worldSeed), madeFactory(), config(madeFactory()));
    }

    @Test
    void required_con3_whatWasAppliedSurvivesACrashAtAnyDurableStep() {
        assumeTrue(usesLog(madeFactory()), "not applicable: the algorithm uses no log");
        long steps = runAndCrashAt(Long.MAX_VALUE, true);
        // Every step of a short life, before and after it
        long stride = Math.max(1, steps / 60);
        for (long step = 1; step <= steps; step += stride) {
            runAndCrashAt(step, true);
            runAndCrashAt(step, false);
        }
    }

    /**
     * Lives until a step of the disk, crashes there, lives again; returns the number of steps of the first life. A first
     * start that was interrupted is repeated as {@link Bootstrap.New}, whatever it has left in the log.
     */
    private long runAndCrashAt(long step, boolean before) {
        SimulatedMember member = newMember(seed() + step);
        member.disk().observe(new CrashAt(step, before, () -> member.crash(CrashLoss.RANDOM)));
        List<CommittedEntry> applied = new ArrayList<>();
        try {
            member.startNew();
            member.applyCommands("command", 8, 50);
        } catch (SimulatedCrash | AssertionError crashed) {
            assertThat(member.isAlive())
                    .as("only a crash may end the first run: %s", crashed)
                    .isFalse();
        }
        long steps = member.disk().steps();
        applied.addAll(member.machine().entries());
        assertThat(member.machine().violations()).isEmpty();
        member.disk().observe(new DiskObserver() {});
        member.crash(CrashLoss.RANDOM);
        boolean knowsItself = !applied.isEmpty();
        member.start(
                knowsItself ? new Bootstrap.Restart() : new Bootstrap.New(SingleMember.ALONE),
                AppliedState.NONE,
                Long.MAX_VALUE);
        member.awaitLeading();
        List<CommittedEntry> replayed = member.machine().entries();
        assertThat(replayed.size()).as("entries after a crash at step %d", step).isGreaterThanOrEqualTo(applied.size());
        assertThat(replayed.subList(0, applied.size())).isEqualTo(applied);
        member.applyCommands("afterwards", 3, 50);
        assertThat(member.machine().violations()).isEmpty();
        return steps;
    }

    @Test
    void required_con12_whatIsDurableBeforeTheFirstPromiseIsEnoughForARestart() {
        assumeTrue(usesLog(madeFactory()), "not applicable: the algorithm uses no log");
        SimulatedMember member = newMember(seed());
        member.onPromise(() -> {
            member.crash(CrashLoss.ALL_UNSYNCED);
            throw new SimulatedCrash("before the first promise");
        });
        try {
            member.start(new Bootstrap.New(SingleMember.ALONE), AppliedState.NONE, Long.MAX_VALUE);
            member.await(() -> !member.isAlive(), "for the first promise");
        } catch (SimulatedCrash whileStarting) {
            assertThat(member.isAlive()).isFalse();
        }
        assertThat(member.machine().entries()).isEmpty();
        member.onPromise(() -> {});
        member.restart(AppliedState.NONE);
        assertThat(member.machine().standing().membership()).isEqualTo(SingleMember.ALONE);
    }
}
