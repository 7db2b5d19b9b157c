package io.kvorum.simulation.fuzz;

import io.kvorum.simulation.Coverage;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One run of a cluster, with new or with recorded steps. */
final class Run implements Observer {
    private static final int STEPS = 700;

    private final FuzzedCluster cluster;
    private final Observer observer;
    private final List<Step> executed = new ArrayList<>();

    /** Only in a replay. */
    private @Nullable Map<Packet.Series, List<Packet>> sentBySeries;

    private int stepsBeforeRecovery;
    private @Nullable Recovery recovery;
    private Optional<Violation> violation = Optional.empty();

    private Run(Setup setup, Observer observer, Coverage coverage) {
        this.observer = observer;
        this.cluster = new FuzzedCluster(setup, this, coverage);
    }

    static Run search(Setup setup, Coverage coverage) {
        Scheduler scheduler = new Scheduler(setup);
        Run run = new Run(setup, scheduler, coverage);
        return run.perform(Recovery.TIMEOUTS_MAX, () -> {
            for (int i = 0; i < STEPS; i++) {
                run.execute(scheduler.next(run.cluster));
            }
        });
    }

    /** @param recoveryTimeouts the election timeouts that the {@link Recovery} after the steps may take; 0 for none */
    static Run replay(Setup setup, List<Step> steps, int recoveryTimeouts, Observer listener) {
        Run run = new Run(setup, listener, new Coverage());
        run.sentBySeries = new HashMap<>();
        return run.perform(
                recoveryTimeouts, () -> steps.forEach(step -> run.resolve(step).ifPresent(run::execute)));
    }

    /** A recorded delivery gets the corresponding message of this run, if there is one. */
    private Optional<Step> resolve(Step step) {
        Packet recorded = step.packet();
        if (recorded == null || sentBySeries == null) {
            return Optional.of(step);
        }
        return sentBySeries.getOrDefault(recorded.series(), List.of()).stream()
                .filter(packet -> packet.ordinal() == recorded.ordinal())
                .findFirst()
                .map(packet -> new Step(step.id(), step.kind(), step.member(), 0, packet, step.batched()));
    }

    private Run perform(int recoveryTimeouts, Runnable steps) {
        try {
            cluster.found();
            steps.run();
            if (recoveryTimeouts > 0) {
                observer.recovering();
                stepsBeforeRecovery = executed.size();
                recovery = new Recovery(cluster, this::execute, STEPS, recoveryTimeouts);
                recovery.run();
            }
        } catch (Violation found) {
            violation = Optional.of(found);
        }
        return this;
    }

    private void execute(Step step) {
        executed.add(step);
        observer.executing(step);
        cluster.execute(step);
    }

    Optional<Violation> violation() {
        return violation;
    }

    /** Whether a founder did not start, for example because the protocol needs another number of members. */
    boolean refusedToFound() {
        return executed.isEmpty()
                && violation
                        .map(Violation::rule)
                        .equals(Optional.of("unexpected " + ComponentException.class.getSimpleName()));
    }

    /** Whether the violation is that the {@link Recovery} did not succeed. */
    boolean failedToRecover() {
        return recovery != null && violation.map(Violation::rule).equals(Optional.of(Recovery.RULE));
    }

    /** The steps that reproduce the violation: followed by a recovery if it {@link #failedToRecover}, and otherwise by themselves. */
    List<Step> steps() {
        return failedToRecover() ? executed.subList(0, stepsBeforeRecovery) : executed;
    }

    @Override
    public void sent(Packet packet) {
        if (sentBySeries != null) {
            sentBySeries
                    .computeIfAbsent(packet.series(), first -> new ArrayList<>())
                    .add(packet);
        }
        if (recovery != null) {
            recovery.sent(packet);
        }
        observer.sent(packet);
    }

    @Override
    public void cue(Cue cue, MemberId member) {
        observer.cue(cue, member);
    }

    @Override
    public void role(MemberId member, Role role, long term) {
        observer.role(member, role, term);
    }

    @Override
    public void note(MemberId member, Supplier<String> text) {
        observer.note(member, text);
    }
}
