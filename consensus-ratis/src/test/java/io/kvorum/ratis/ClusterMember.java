package io.kvorum.ratis;

import io.kvorum.memory.MemoryPlugin;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.peer.PeerTransportFactory;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.tck.DirectoryCopy;
import io.kvorum.tck.FixedConsensusContext;
import io.kvorum.tck.FixedPeerContext;
import io.kvorum.tck.ThreadedRuntime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** One member through several lives, on real threads and files. A killed life leaves its files as they are at that moment. */
final class ClusterMember {
    private static final PeerTransportFactory TRANSPORT =
            new MemoryPlugin().peerTransportFactories().get(0);

    private final MemberId id;
    private final Path home;
    private final String network;
    private final RatisSettings settings;
    private final CommonHistory history;
    private final Map<Bytes, List<ProposalFailure>> failures = new ConcurrentHashMap<>();
    private Volume volume = Volume.local();
    private int lives;
    private volatile boolean promised;
    private RecordingStateMachine.Kept kept = RecordingStateMachine.Kept.NOTHING;
    private ThreadedRuntime runtime;
    private RecordingStateMachine machine;
    private Consensus consensus;
    private CuttableTransport peers;
    private volatile boolean alive;

    /** @param network tells the addresses of one test from those of others in this process */
    @SuppressWarnings("NullAway.Init") // each start makes the parts anew
    ClusterMember(long id, Path home, String network, RatisSettings settings, CommonHistory history) {
        this.id = new MemberId(id);
        this.home = home;
        this.network = network;
        this.settings = settings;
        this.history = history;
    }

    void start(Bootstrap bootstrap) {
        Path directory = life();
        runtime = new ThreadedRuntime(directory);
        PeerTransport transport = TRANSPORT.create(
                Config.defaults(List.of()),
                new FixedPeerContext(runtime, id, 0xc1, "ratis", member(false).peerUrls()));
        peers = new CuttableTransport(transport);
        machine = new RecordingStateMachine(runtime.lane("apply", 1_024), kept, history);
        consensus = new RatisConsensus(
                settings,
                new FixedConsensusContext(
                        runtime, id, 0xc1, bootstrap, directory, null, peers, promised, () -> promised = true),
                () -> Volumes.pinned(volume, directory));
        consensus.start(machine);
        peers.start();
        alive = true;
    }

    /** Takes effect at the next start. */
    void useVolume(Volume replacement) {
        volume = replacement;
    }

    LogDirectory log() {
        return new LogDirectory(Volume.local(), life(), RatisMember.groupId(0xc1));
    }

    private Path life() {
        try {
            return Files.createDirectories(home.resolve("life-" + lives));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    void restart() {
        start(new Bootstrap.Restart());
    }

    /** Ends the life at once: others hear nothing more, and the next one finds the files as they are now. */
    void kill() {
        alive = false;
        peers.cut();
        peers.close();
        Path left = DirectoryCopy.of(life());
        kept = machine.durable();
        end();
        lives++;
        try {
            Files.move(left, home.resolve("life-" + lives));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Ends the life in order. */
    void stop() {
        consensus.close();
        alive = false;
        peers.close();
        kept = machine.durable();
        runtime.close();
    }

    private void end() {
        consensus.close();
        runtime.close();
    }

    /** Gives threads back. */
    void close() {
        if (alive) {
            alive = false;
            peers.cut();
            peers.close();
            end();
        }
    }

    /** From now on nobody hears this member, and it hears nobody. */
    void cut() {
        peers.cut();
    }

    /** Vote and pre-vote requests that this member has tried to send since it started. */
    int voteRequests() {
        return peers.voteRequests();
    }

    void throwOnNextAppend() {
        peers.throwOnNextAppend();
    }

    /** The transport keeps its current peers, so it still accepts a member that is removed. */
    void ignorePeerUpdates() {
        peers.ignorePeerUpdates();
    }

    void heal() {
        peers.heal();
    }

    void propose(String text) {
        Bytes command = Bytes.utf8(text);
        consensus.propose(
                command,
                ProposalKind.CLIENT,
                failure -> failures.computeIfAbsent(command, absent -> new CopyOnWriteArrayList<>())
                        .add(failure));
    }

    List<ProposalFailure> failures(String text) {
        return failures.getOrDefault(Bytes.utf8(text), List.of());
    }

    Member member(boolean learner) {
        return new Member(id, List.of("memory://" + network + "/" + id), learner);
    }

    MemberId id() {
        return id;
    }

    boolean alive() {
        return alive;
    }

    String halted() {
        return runtime.haltReason();
    }

    boolean leads() {
        ConsensusStatus status = consensus.status();
        return alive && status.role() == ConsensusStatus.Role.LEADER && machine.leadingTerm() == status.term();
    }

    Consensus consensus() {
        return consensus;
    }

    RecordingStateMachine machine() {
        return machine;
    }

    @Override
    public String toString() {
        return "member " + id;
    }
}
