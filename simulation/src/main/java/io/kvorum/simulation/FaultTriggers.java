package io.kvorum.simulation;

import io.kvorum.simulation.node.Fleet;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Injects faults just after the events of any consensus at which bugs show. It recognises them from the members' status and messages. */
final class FaultTriggers {
    enum Cue {
        /** A member that does not lead sends a message in a new term. */
        VOTE,
        ELECTION,
        /** A follower sends a message after its log has grown. */
        ACKNOWLEDGEMENT,
        /** A leader's first commit in its term. */
        FIRST_COMMIT,
        COMMIT
    }

    enum Reaction {
        CRASH,
        CRASH_ALL,
        DEPOSE,
        HOLD,
        PAUSE
    }

    /** Short, so that the messages of the interrupted election still arrive. */
    private static final Duration DOWNTIME = Duration.ofNanos(100_000);

    private final Simulation simulation;
    private final Fleet fleet;
    private final Consumer<Fault> inject;
    private final List<Fault.Triggered> armed = new ArrayList<>();
    private final Map<MemberId, Seen> members = new HashMap<>();

    private static final class Seen {
        long term;
        long lastIndex;
        long commit;
        boolean leads;
        boolean hasCommitted;
        boolean hasSent;
        boolean owesVote;
        boolean owesAcknowledgement;
    }

    FaultTriggers(Simulation simulation, Fleet fleet, Consumer<Fault> inject) {
        this.simulation = simulation;
        this.fleet = fleet;
        this.inject = inject;
    }

    void arm(Fault.Triggered fault) {
        armed.add(fault);
    }

    /** Called during a task of the member. */
    void sent(MemberId member) {
        seen(member).hasSent = true;
    }

    /** Called after each task of the member. */
    void observe(MemberId member, ConsensusStatus status) {
        Seen seen = seen(member);
        boolean leads = status.role() == ConsensusStatus.Role.LEADER;
        seen.owesVote = !leads && (seen.owesVote || status.term() > seen.term);
        seen.owesAcknowledgement = !leads && (seen.owesAcknowledgement || status.lastIndex() > seen.lastIndex);
        if (leads && !seen.leads) {
            seen.hasCommitted = false;
            fire(Cue.ELECTION, member);
        } else if (leads && status.commitIndex() > seen.commit) {
            fire(seen.hasCommitted ? Cue.COMMIT : Cue.FIRST_COMMIT, member);
            seen.hasCommitted = true;
        } else if (seen.hasSent && (seen.owesVote || seen.owesAcknowledgement)) {
            fire(seen.owesVote ? Cue.VOTE : Cue.ACKNOWLEDGEMENT, member);
            seen.owesVote = false;
            seen.owesAcknowledgement = false;
        }
        seen.term = status.term();
        seen.lastIndex = status.lastIndex();
        seen.commit = status.commitIndex();
        seen.leads = leads;
        seen.hasSent = false;
    }

    private Seen seen(MemberId member) {
        return members.computeIfAbsent(member, first -> new Seen());
    }

    private void fire(Cue cue, MemberId member) {
        for (int i = 0; i < armed.size(); i++) {
            Fault.Triggered fault = armed.get(i);
            if (fault.cue() == cue) {
                armed.remove(i);
                if (fault.times() > 1) {
                    armed.add(new Fault.Triggered(
                            cue, fault.times() - 1, fault.delay(), fault.reaction(), fault.duration()));
                }
                simulation.after(fault.delay(), () -> react(fault, fleet.nodes().indexOf(fleet.find(member))));
                return;
            }
        }
    }

    private void react(Fault.Triggered fault, int place) {
        if (place >= 0) {
            inject.accept(
                    switch (fault.reaction()) {
                        case CRASH -> new Fault.Crash(place, CrashLoss.ALL_UNSYNCED, DOWNTIME);
                        case CRASH_ALL -> new Fault.CrashAll(CrashLoss.ALL_UNSYNCED, DOWNTIME);
                        case DEPOSE -> new Fault.Depose(place, fault.duration());
                        case HOLD -> new Fault.Hold(place, fault.duration());
                        case PAUSE -> new Fault.Pause(place, fault.duration());
                    });
        }
    }
}
