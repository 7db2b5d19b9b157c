package io.kvorum.simulation.fuzz;

import io.kvorum.replication.log.HardState;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.LogFetch;
import io.kvorum.replication.message.Envelope;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.outcome.Ready;
import io.kvorum.replication.protocol.Protocol;
import io.kvorum.replication.protocol.Startup;
import io.kvorum.simulation.fuzz.Observer.Cue;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import io.kvorum.spi.consensus.SnapshotMeta;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** A member from a start to a crash. It carries out each {@link Ready} as the driver does, but syncs and background tasks wait for steps. */
final class MemberProcess {
    /** Far more than the entries of a run. */
    private static final int READIES_MAX = 5_000;

    final MemberId id;
    final Protocol protocol;
    final Requests requests;

    private final FuzzedCluster cluster;
    private final MemberDisk disk;
    private final Deque<Ready> unsynced = new ArrayDeque<>();
    private final Deque<Promise> promises = new ArrayDeque<>();
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private HardState lastWritten;
    private boolean announcesVote;
    private boolean muted;
    private long applied;
    private boolean removed;
    private int ticksSinceRemoval;

    private record Promise(long sequence, Packet packet) {}

    MemberProcess(FuzzedCluster cluster, MemberDisk disk) {
        this.cluster = cluster;
        this.disk = disk;
        this.id = disk.member;
        this.applied = disk.flushed;
        Setup setup = cluster.setup;
        long incarnation = ++disk.starts;
        Optional<SnapshotMeta> installed = disk.log.recoverSnapshot(applied);
        Startup startup = new Startup(
                setup.limits(),
                id,
                incarnation,
                new SplittableRandom(setup.seed() * 1_000_003 + id.value() * 1_009 + incarnation),
                disk.log.recover(applied, cluster.checks.membershipAt(applied)));
        lastWritten = startup.recovered().hardState();
        protocol = setup.drivers().apply(id).newProtocol(startup);
        requests = new Requests(id, protocol, cluster.checks, cluster.observer);
        installed.ifPresent(protocol::foundInstalled);
        if (!disk.founder && protocol.membership().find(id).isEmpty()) {
            protocol.introduce(disk.firstMembers);
        } else if (disk.log.lastIndex() == 0) {
            protocol.bootstrap(disk.firstMembers);
        }
        protocol.applyAhead(setup.appliesAhead());
        protocol.start();
    }

    long applied() {
        return applied;
    }

    /**
     * A server exits about an election timeout after its removal, once it knows another leader. The last two voters cannot always agree
     * on a removal in time, so here a member that has waited long stays.
     */
    boolean exits() {
        return removed
                && ticksSinceRemoval >= Setup.ELECTION_TICKS
                && ticksSinceRemoval < 5 * Setup.ELECTION_TICKS
                && protocol.leaderView()
                        .leader()
                        .filter(leader -> !leader.equals(id))
                        .isPresent();
    }

    boolean hasUnsynced() {
        return !unsynced.isEmpty();
    }

    boolean hasTasks() {
        return !tasks.isEmpty();
    }

    void receive(MemberId from, PeerMessage message) {
        if (!(message instanceof PeerMessage.SnapshotOffer offer)) {
            protocol.receive(from, message);
        } else if (protocol.offered(from, offer)) {
            tasks.add(() -> {
                cluster.snapshotArrived(offer);
                protocol.sealed(offer.meta());
            });
        }
    }

    void tick() {
        ticksSinceRemoval += protocol.membership().removed().contains(id) ? 1 : 0;
        protocol.tick();
    }

    void timeOut(int ticksMax) {
        for (int i = 0; i < ticksMax; i++) {
            tick();
            muted = protocol.leaderView().role() != Role.CANDIDATE;
            drain();
            if (!muted) {
                return;
            }
        }
        muted = false;
    }

    void work() {
        if (hasTasks()) {
            tasks.remove().run();
        }
    }

    void sync(int batchesMax) {
        long sequence = 0;
        for (int i = 0; i < batchesMax && hasUnsynced(); i++) {
            sequence = unsynced.element().sequence();
            disk.log.write(unsynced.remove(), Integer.MAX_VALUE);
        }
        if (sequence != 0) {
            cluster.observer.note(id, () -> "syncs " + disk.log);
            protocol.stored(sequence);
            while (!promises.isEmpty() && promises.element().sequence() <= sequence) {
                send(promises.remove().packet());
            }
        }
    }

    void flush(int entriesKept) {
        disk.flushed = Math.max(disk.flushed, Math.min(applied, protocol.settledIndex()));
        long last = disk.flushed - entriesKept;
        if (!protocol.installing() && disk.log.release(last)) {
            cluster.observer.note(id, () -> "truncates its log up to entry " + last);
            protocol.released(last);
        }
    }

    void shutDown() {
        protocol.handOver();
        protocol.takeReady(false, 0).ifPresent(ready -> ready.messages().forEach(envelope -> send(packet(envelope))));
    }

    void crash(int recordsKept) {
        int left = recordsKept;
        for (Ready batch : unsynced) {
            left = disk.log.write(batch, left);
        }
    }

    /** Carries out everything that the inputs so far have caused. */
    void drain() {
        for (int i = 0; i < READIES_MAX; i++) {
            Optional<Ready> ready = protocol.takeReady(unsynced.size() < cluster.setup.batchesMax(), Integer.MAX_VALUE);
            cluster.inspect(this);
            if (ready.isEmpty()) {
                return;
            }
            carryOut(ready.get());
        }
        throw new Violation("endless output", "member " + id + " never stops sending without a new input");
    }

    private void carryOut(Ready ready) {
        if (ready.stores()) {
            unsynced.add(ready);
            announcesVote |= !ready.hardState().orElseThrow().samePromises(lastWritten);
            lastWritten = ready.hardState().orElseThrow();
            if (!ready.entries().isEmpty()) {
                cluster.observer.note(id, () -> "writes " + ModelLog.describe(ready.entries()));
            }
        }
        if (!muted) {
            ready.messages().forEach(this::sendAtOnce);
        }
        for (Envelope envelope : ready.promises()) {
            if (ready.promisesAfter() == 0) {
                send(packet(envelope));
            } else {
                promises.add(new Promise(ready.promisesAfter(), packet(envelope)));
            }
        }
        ready.committed().forEach(this::apply);
        requests.complete(ready);
        ready.fetches().forEach(this::fetch);
        ready.snapshotsFor().forEach(follower -> tasks.add(() -> sendSnapshot(follower)));
        ready.install().ifPresent(snapshot -> tasks.add(() -> install(snapshot)));
    }

    private void sendAtOnce(Envelope envelope) {
        // The violation that follows is often far from this cause, so the trace points it out.
        if (envelope.message() instanceof PeerMessage.Acknowledgement early
                && early.matchIndex() > protocol.storedIndex()) {
            cluster.observer.note(id, () -> "acknowledges entry " + early.matchIndex() + " BEFORE ITS SYNC");
        }
        send(packet(envelope));
    }

    private Packet packet(Envelope envelope) {
        return cluster.packet(id, envelope.to(), protocol.term(), envelope.message());
    }

    private void send(Packet packet) {
        cluster.observer.sent(packet);
        if (packet.message() instanceof PeerMessage.Acknowledgement) {
            cluster.observer.cue(Cue.ACKNOWLEDGEMENT, id);
        } else if (announcesVote) {
            cluster.observer.cue(Cue.VOTE, id);
        }
        announcesVote = false;
    }

    private void apply(LogEntry entry) {
        cluster.checks.applied(id, entry);
        applied = entry.index();
        if (entry.kind() == LogEntry.Kind.MEMBERSHIP) {
            membershipApplied();
        }
    }

    private void membershipApplied() {
        removed = cluster.checks.membershipAt(applied).removed().contains(id);
        cluster.admit(cluster.checks.membershipAt(applied));
    }

    private void fetch(LogFetch fetch) {
        List<LogEntry> entries = disk.log.read(fetch);
        tasks.add(() -> protocol.fetched(fetch.follower(), entries));
    }

    private void sendSnapshot(MemberId follower) {
        PeerMessage.SnapshotOffer offer = new PeerMessage.SnapshotOffer(
                protocol.term(),
                cluster.checks.snapshotAt(Math.max(disk.flushed, Math.min(applied, protocol.settledIndex()))));
        if (protocol.leaderView().role() == Role.LEADER) {
            send(packet(new Envelope(follower, offer)));
        }
        tasks.add(() -> protocol.snapshotSent(
                follower, cluster.hasArrived(offer) ? offer.meta().index() : 0));
    }

    /** In two tasks, because a crash can come between the state machine's part and the log's. */
    private void install(SnapshotMeta snapshot) {
        cluster.observer.note(id, () -> "installs a snapshot up to entry " + snapshot.index());
        cluster.observer.cue(Cue.SNAPSHOT, id);
        applied = snapshot.index();
        disk.flushed = applied;
        membershipApplied();
        tasks.add(protocol::installed);
    }
}
