package io.kvorum.simulation.fuzz;

import io.kvorum.replication.codec.MessageCodec;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.protocol.Protocol;
import io.kvorum.simulation.Coverage;
import io.kvorum.simulation.SituationCounter;
import io.kvorum.simulation.fuzz.Observer.Cue;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.MemberCondition;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Executes steps, and checks the members after each. The same steps always have the same effects. */
final class FuzzedCluster {
    final Setup setup;
    final Observer observer;
    final SafetyChecks checks = new SafetyChecks();

    private final SituationCounter situations;
    private final List<MemberProcess> running = new ArrayList<>();
    private final Map<MemberId, MemberDisk> disks = new HashMap<>();
    private final Map<MemberId, Seen> seen = new HashMap<>();
    private final List<MemberDisk> joining = new ArrayList<>();
    private final Set<PeerMessage> arrivedSnapshots = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<Packet.Series, Integer> createdInStep = new HashMap<>();
    private int stepId;

    /** A process as it was last inspected. */
    private static final class Seen {
        Role role = Role.FOLLOWER;
        long commit;
        boolean committedAsLeader;
        boolean readsAlone;
    }

    FuzzedCluster(Setup setup, Observer observer, Coverage coverage) {
        this.setup = setup;
        this.observer = observer;
        this.situations = new SituationCounter(coverage, setup.members());
    }

    /** Starts the founders; once, before the first step. */
    void found() {
        Membership founders = new Membership(
                IntStream.rangeClosed(1, setup.members() + setup.learners())
                        .mapToObj(id -> new Member(new MemberId(id), List.of(), id > setup.members()))
                        .toList(),
                List.of());
        List<MemberId> ids = founders.members().stream().map(Member::id).toList();
        ids.forEach(id -> disks.put(id, new MemberDisk(id, true, founders)));
        for (MemberId id : ids) {
            try {
                start(Objects.requireNonNull(disks.get(id)));
            } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
                throw Violation.of(id, thrown);
            }
        }
    }

    /** The members that have joined and not exited. */
    List<MemberProcess> running() {
        return running;
    }

    @Nullable
    MemberProcess find(MemberId id) {
        for (MemberProcess process : running) {
            if (process.id.equals(id)) {
                return process;
            }
        }
        return null;
    }

    /** The leader of the highest term. */
    @Nullable
    MemberProcess leader() {
        MemberProcess leader = null;
        for (MemberProcess process : running) {
            if (process.protocol.leaderView().role() == Role.LEADER
                    && (leader == null || process.protocol.term() > leader.protocol.term())) {
                leader = process;
            }
        }
        return leader;
    }

    /** @throws Violation if a check fails, or the protocol throws an exception */
    void execute(Step step) {
        MemberProcess process = find(step.member());
        if (process == null) {
            return;
        }
        stepId = step.id();
        createdInStep.clear();
        try {
            input(process, step);
            // A restart has replaced the process.
            if (!step.batched() && running.contains(process)) {
                process.drain();
            }
            if (process.exits() && running.remove(process)) {
                observer.note(process.id, () -> "exits, because it was removed");
                situations.crashed(process.id);
            }
            while (!joining.isEmpty()) {
                start(joining.remove(0));
            }
            checkLocalReads();
        } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
            throw Violation.of(step.member(), thrown);
        }
    }

    /** The driver serves such reads without the protocol, so one can come at any time, even while the member is paused. */
    private void checkLocalReads() {
        for (MemberProcess process : running) {
            Seen state = Objects.requireNonNull(seen.get(process.id));
            if (state.readsAlone) {
                checks.readsAlone(process.id, state.commit);
            }
        }
    }

    private void input(MemberProcess process, Step step) {
        Protocol protocol = process.protocol;
        switch (step.kind()) {
            case TICK -> {
                for (int i = 0; i < step.argument(); i++) {
                    process.tick();
                    process.drain();
                }
            }
            case TIME_OUT -> process.timeOut(step.argument());
            case DELIVER -> deliver(process, Objects.requireNonNull(step.packet()));
            case SYNC -> process.sync(step.argument());
            case WORK -> process.work();
            case PROPOSE -> {
                for (int i = 0; i < step.argument(); i++) {
                    process.requests.propose("c" + step.id() + "." + i);
                }
            }
            case READ -> process.requests.read(step.id());
            case FLUSH -> process.flush(step.argument());
            case CRASH -> restart(process, step.argument());
            case SHUT_DOWN -> {
                process.shutDown();
                restart(process, Integer.MAX_VALUE);
            }
            case HINT -> protocol.peerGone(step.other());
            case TRANSFER -> protocol.transferLeadership(step.other());
            case ADD_VOTER -> change(process, new MembershipChange.Add(new Member(step.other(), List.of(), false)));
            case ADD_LEARNER -> change(process, new MembershipChange.Add(new Member(step.other(), List.of(), true)));
            case PROMOTE -> change(process, new MembershipChange.Promote(step.other()));
            case REMOVE -> change(process, new MembershipChange.Remove(step.other()));
            case CONDITION -> {
                protocol.condition(new MemberCondition((step.argument() & Step.LOG_STALLED) != 0, List.of()));
                protocol.logLacksSpace((step.argument() & Step.LOG_FULL) != 0);
            }
        }
    }

    private void deliver(MemberProcess receiver, Packet packet) {
        situations.delivered(packet.term(), receiver.id);
        // A snapshot is recognised by the identity of its offer.
        boolean encoded = setup.encodes() && !(packet.message() instanceof PeerMessage.SnapshotOffer);
        receiver.receive(packet.from(), encoded ? throughCodec(packet) : packet.message());
    }

    private PeerMessage throughCodec(Packet packet) {
        MessageCodec codec = setup.drivers().apply(packet.to()).codec();
        MessageCodec.Encoded encoded = codec.encode(packet.message());
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        wire.writeBytes(encoded.head().toByteArray());
        for (Bytes part : encoded.shared()) {
            wire.writeBytes(part.toByteArray());
        }
        return codec.decode(packet.from(), Bytes.wrap(wire.toByteArray()));
    }

    private void change(MemberProcess process, MembershipChange change) {
        Optional<ProposalFailure> refusal = process.protocol.changeMembership(change, Bytes.EMPTY);
        if (refusal.isEmpty()) {
            observer.note(process.id, () -> "proposes " + change);
            observer.cue(Cue.MEMBERSHIP_CHANGE, process.id);
        }
    }

    private void restart(MemberProcess process, int recordsKept) {
        MemberDisk disk = Objects.requireNonNull(disks.get(process.id));
        process.crash(recordsKept);
        running.remove(process);
        situations.crashed(process.id);
        observer.note(process.id, () -> "restarts with " + disk.log);
        observer.cue(Cue.RESTART, process.id);
        start(disk);
    }

    private void start(MemberDisk disk) {
        MemberProcess process = new MemberProcess(this, disk);
        Seen fresh = new Seen();
        fresh.commit = process.applied();
        seen.put(process.id, fresh);
        running.add(process);
        process.drain();
    }

    /** The members that an applied change has added start after this step. */
    void admit(Membership membership) {
        for (Member member : membership.members()) {
            disks.computeIfAbsent(member.id(), id -> {
                MemberDisk disk = new MemberDisk(id, false, membership);
                joining.add(disk);
                return disk;
            });
        }
    }

    void inspect(MemberProcess process) {
        Protocol protocol = process.protocol;
        Seen before = Objects.requireNonNull(seen.get(process.id));
        Role role = protocol.leaderView().role();
        long term = protocol.term();
        long commit = protocol.commitIndex();
        situations.observe(process.id, role, term, commit, protocol.lastIndex());
        before.readsAlone = protocol.answersReadsAlone();
        if (role != before.role) {
            before.role = role;
            before.committedAsLeader = false;
            observer.role(process.id, role, term);
        }
        if (role == Role.LEADER) {
            checks.leads(process.id, term);
        }
        if (commit > before.commit) {
            observer.note(
                    process.id, () -> "commits up to entry " + commit + " (term " + protocol.termAt(commit) + ")");
            while (before.commit < commit) {
                checks.committed(process.id, ++before.commit, protocol.termAt(before.commit));
            }
            if (role == Role.LEADER) {
                observer.cue(before.committedAsLeader ? Cue.COMMIT : Cue.FIRST_COMMIT, process.id);
                before.committedAsLeader = true;
            }
        }
    }

    Packet packet(MemberId from, MemberId to, long term, PeerMessage message) {
        Packet.Series series = new Packet.Series(stepId, from, to, message.getClass());
        return new Packet(series, createdInStep.merge(series, 1, Integer::sum), term, message);
    }

    void snapshotArrived(PeerMessage.SnapshotOffer offer) {
        arrivedSnapshots.add(offer);
    }

    boolean hasArrived(PeerMessage.SnapshotOffer offer) {
        return arrivedSnapshots.contains(offer);
    }
}
