package io.kvorum.tck.consensus;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.ConsensusFactory.Part;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.tck.FixedConsensusContext;
import io.kvorum.tck.FixedWalContext;
import io.kvorum.tck.Slices;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import io.kvorum.tck.sim.disk.SimulatedWalFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** The only voter of a cluster, through several lives. Its log, if the algorithm uses one, is on a simulated disk. */
abstract class SingleMember {
    static final MemberId ID = new MemberId(0x1d);
    static final Membership ALONE =
            new Membership(List.of(new Member(ID, List.of("http://one:2380"), false)), List.of());

    private static final Path LOG = Path.of("/member/wal");
    private static final int RECORD_BYTES = 1024 * 1024;

    private final ConsensusFactory factory;
    private final Config config;
    private final SimulatedDisk disk;
    // Failures by command, of all lives
    private final Map<Bytes, List<ProposalFailure>> failures = new ConcurrentSkipListMap<>();
    private volatile boolean promised;
    private volatile Runnable onPromise = () -> {};
    private volatile RecordedMachine machine;
    private Consensus consensus;

    SingleMember(ConsensusFactory factory, Config config, RandomGenerator diskRandom) {
        this.factory = factory;
        this.config = config;
        this.disk = new SimulatedDisk(diskRandom);
    }

    /** The runtime of a new life. */
    abstract NodeRuntime newLife();

    /** The algorithm's own directory, as the lives before have left it; null if there is none. */
    abstract Path directory();

    abstract PeerTransport newPeers(NodeRuntime runtime, String algorithm);

    /** Ends the present life without warning; of what the log has not synced {@code loss} is gone. */
    abstract void crash(CrashLoss loss);

    abstract void await(BooleanSupplier condition, String what);

    /** Lets the member go on for a moment. */
    abstract void step();

    /** Lets the member do what it has begun, and what it does on the side. */
    abstract void settle();

    /** Whether the node was halted. */
    abstract boolean isHalted();

    /** From now on a halt is what the test waits for. */
    abstract void expectHalt();

    /** Begins a life with a machine that has applied {@code applied}. */
    void start(Bootstrap bootstrap, AppliedState applied, long durableLimit) {
        NodeRuntime runtime = newLife();
        WalOpener log = factory.uses().contains(Part.WAL)
                ? new SimulatedWalFactory(disk)
                        .create(Config.defaults(List.of()), new FixedWalContext(runtime, LOG, RECORD_BYTES))
                : null;
        PeerTransport peers = factory.uses().contains(Part.PEERS) ? newPeers(runtime, factory.name()) : null;
        machine = new RecordedMachine(runtime.lane("apply", 1024), applied, durableLimit);
        ConsensusContext context = new FixedConsensusContext(
                runtime, ID, 0xc1, bootstrap, directory(), log, peers, promised, this::promise);
        consensus = factory.create(config, context);
        consensus.start(machine);
        machine.started();
    }

    private void promise() {
        onPromise.run();
        promised = true;
    }

    /** Does something whenever the algorithm says that others may rely on the member, before it is noted. */
    void onPromise(Runnable action) {
        onPromise = action;
    }

    /** Lets the next life know that others rely on the member. */
    void havePromised() {
        promised = true;
    }

    void startNew() {
        start(new Bootstrap.New(ALONE), AppliedState.NONE, Long.MAX_VALUE);
        awaitLeading();
    }

    void restart(AppliedState applied) {
        start(new Bootstrap.Restart(), applied, applied.index());
        awaitLeading();
    }

    void awaitLeading() {
        await(() -> machine.leadingTerm() > 0, "to lead");
    }

    void propose(Bytes command, ProposalKind kind) {
        consensus.propose(
                command,
                kind,
                failure -> failures.computeIfAbsent(command, absent -> new CopyOnWriteArrayList<>())
                        .add(failure));
    }

    /** Proposes {@code count} different commands and waits until all are applied. */
    List<Bytes> applyCommands(String name, int count, int bytes) {
        List<Bytes> commands = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Bytes command = Slices.utf8(name + "-" + i + ".".repeat(bytes));
            commands.add(command);
            propose(command, ProposalKind.CLIENT);
            // A few at a time: an algorithm may refuse what is too much at once
            if (i % 20 == 19) {
                awaitApplied(command);
            }
        }
        awaitApplied(commands.get(count - 1));
        return commands;
    }

    void awaitApplied(Bytes command) {
        await(() -> machine.hasApplied(command) || failures.containsKey(command), "for " + command.toUtf8());
        if (failures.containsKey(command)) {
            throw new AssertionError("refused: " + failures.get(command));
        }
    }

    Map<Bytes, List<ProposalFailure>> failures() {
        return failures;
    }

    SimulatedDisk disk() {
        return disk;
    }

    RecordedMachine machine() {
        return machine;
    }

    Consensus consensus() {
        return consensus;
    }
}
