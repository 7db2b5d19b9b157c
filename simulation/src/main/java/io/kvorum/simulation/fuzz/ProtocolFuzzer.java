package io.kvorum.simulation.fuzz;

import io.kvorum.replication.driver.DriverSettings;
import io.kvorum.replication.driver.ProtocolDriver;
import io.kvorum.simulation.Coverage;
import io.kvorum.simulation.Situation;
import io.kvorum.simulation.node.Parts;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.tck.FixedConsensusContext;
import io.kvorum.tck.FixedPeerContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.network.SimulatedNetwork;
import io.kvorum.tck.sim.network.SimulatedPeerTransportFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Searches a protocol of the replication library for safety and liveness bugs. Each seed runs a small cluster for some hundred steps, such as
 * a tick, the delivery of a message, a sync or a crash. A seed takes a few milliseconds, and gives the same run on every machine.
 *
 * <p>Each seed draws one to five voters, a learner and membership changes if the protocol supports them, limits down to one entry per message, and its
 * own mix of events. Faults follow votes, elections, acknowledgements and commits, and held messages arrive terms later. The checks are:
 *
 * <ul>
 *   <li>A term has one leader, and a committed entry is never replaced.
 *   <li>Each command is committed at most once, in the term of its proposal, and never after it was refused.
 *   <li>A read index covers every command that was applied before the read began; so does the commit index while {@code answersReadsAlone()} is true.
 *   <li>The protocol throws no exception, and rejects no message of another member as invalid.
 *   <li>After the last fault, every member applies a new command and completes a read, and no earlier read stays open.
 * </ul>
 * <p>Experimental until a third protocol, besides Raft and Paxos, uses it unchanged.
 */
@Experimental
public final class ProtocolFuzzer {
    /** The seeds of a conclusive search. */
    public static final int DEFAULT_SEEDS = 10_000;

    /** Most bugs show soonest with three members. */
    private static final List<Integer> SIZES = List.of(3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 5, 5, 5, 5, 5, 4, 2, 1);

    private final Function<MemberId, ProtocolDriver> drivers;
    private final boolean changesMembers;
    private final List<Integer> sizes;

    /**
     * A violation, with the steps that are needed to reproduce it.
     *
     * @param diagram a space-time diagram, as self-contained SVG
     */
    public record Failure(long seed, String violation, String trace, String diagram) {}

    /**
     * The result of a search.
     *
     * @param seeds the number that ran; a search ends at its first failure
     */
    public record Result(long seeds, Coverage coverage, Optional<Failure> failure) {}

    private ProtocolFuzzer(Function<MemberId, ProtocolDriver> drivers, boolean changesMembers, List<Integer> sizes) {
        this.drivers = drivers;
        this.changesMembers = changesMembers;
        this.sizes = sizes;
    }

    /**
     * A fuzzer for clusters of one to five members. It draws the driver's timeouts and limits itself.
     *
     * @param settings values by the name of their {@code ConfigKey}
     * @return empty if the factory does not create a {@link ProtocolDriver}
     * @throws IllegalArgumentException if a setting is unknown or invalid
     */
    public static Optional<ProtocolFuzzer> of(ConsensusFactory factory, Map<String, String> settings) {
        // Timeouts that a protocol reads from its settings must match the ticks that it gets.
        Map<String, String> all = new HashMap<>(settings);
        if (factory.configKeys().containsAll(List.of(DriverSettings.HEARTBEAT, DriverSettings.ELECTION))) {
            all.put(DriverSettings.HEARTBEAT.name(), "100");
            all.put(DriverSettings.ELECTION.name(), Integer.toString(100 * Setup.ELECTION_TICKS));
        }
        Config config = Parts.consensusConfig(factory, all);
        try (Consensus consensus = factory.create(config, unusedContext(factory, new MemberId(1)))) {
            if (!(consensus instanceof ProtocolDriver)) {
                return Optional.empty();
            }
        }
        Map<MemberId, ProtocolDriver> drivers = new ConcurrentHashMap<>();
        return Optional.of(new ProtocolFuzzer(
                member -> drivers.computeIfAbsent(
                        member, id -> (ProtocolDriver) factory.create(config, unusedContext(factory, id))),
                factory.supportsMembershipChanges(),
                SIZES));
    }

    /** The consensus is never started. */
    private static FixedConsensusContext unusedContext(ConsensusFactory factory, MemberId id) {
        Simulation simulation = new Simulation(1);
        SimulatedRuntime runtime = new SimulatedRuntime(simulation, "fuzzer", Path.of("fuzzer"));
        return new FixedConsensusContext(
                runtime,
                id,
                1,
                new Bootstrap.Restart(),
                null,
                replay -> {
                    throw new IllegalStateException("the log must not be opened before start");
                },
                new SimulatedPeerTransportFactory(new SimulatedNetwork(simulation))
                        .create(
                                Config.defaults(List.of()),
                                new FixedPeerContext(runtime, id, 1, factory.name(), List.of())));
    }

    /** The same for clusters that begin with exactly this number of members, from 1 to 9. */
    public ProtocolFuzzer withMembers(int members) {
        if (members < 1 || members > 9) {
            throw new IllegalArgumentException("a cluster must have 1 to 9 members, not " + members);
        }
        return new ProtocolFuzzer(drivers, changesMembers, List.of(members));
    }

    /** Runs consecutive seeds on this thread, up to the first that fails. Unless their size is fixed, only clusters of three must be able to start. */
    public Result search(long firstSeed, long seeds) {
        Coverage coverage = new Coverage();
        for (long i = 0; i < seeds; i++) {
            Setup setup = Setup.draw(drivers, firstSeed + i, sizes, changesMembers);
            Run run = Run.search(setup, coverage);
            if (run.violation().isPresent() && !(run.refusedToFound() && sizes.size() > 1 && setup.members() != 3)) {
                return new Result(i + 1, coverage, Optional.of(explain(setup, run)));
            }
        }
        return new Result(seeds, coverage, Optional.empty());
    }

    private static Failure explain(Setup setup, Run failed) {
        int recoveryTimeouts = failed.failedToRecover() ? Recovery.TIMEOUTS_MAX : 0;
        for (List<Step> steps : List.of(Shrinker.shrink(setup, failed), failed.steps())) {
            Recording recording = new Recording();
            Optional<Violation> violation =
                    Run.replay(setup, steps, recoveryTimeouts, recording).violation();
            if (violation.isPresent()) {
                return recording.toFailure(setup, violation.get());
            }
        }
        return new Recording()
                .toFailure(
                        setup,
                        new Violation(
                                "not repeatable",
                                "the protocol must take time and random numbers only from its Replica. The first run ended with: "
                                        + failed.violation().orElseThrow().getMessage()));
    }

    /**
     * Searches as a test. The system properties {@code kvorum.fuzz.seed} and {@code kvorum.fuzz.seeds} set the first seed (default 1) and the
     * number of seeds (default {@value #DEFAULT_SEEDS}).
     *
     * @param diagrams the folder for the diagram of a failure
     * @throws AssertionError if a seed fails, or if a search of at least the default length never reaches a {@link Situation}
     */
    public void verify(Path diagrams) {
        long seeds = Long.getLong("kvorum.fuzz.seeds", DEFAULT_SEEDS);
        Result result = search(Long.getLong("kvorum.fuzz.seed", 1), seeds);
        result.failure().ifPresent(failure -> {
            throw new AssertionError(failure.violation() + "\n\n" + failure.trace() + "\n\nDiagram: "
                    + save(failure, diagrams) + "\nTo repeat it, run this test with -Dkvorum.fuzz.seed="
                    + failure.seed() + " -Dkvorum.fuzz.seeds=1");
        });
        List<Situation> missed = Situation.missedBy(result.coverage());
        if (seeds >= DEFAULT_SEEDS && !missed.isEmpty()) {
            throw new AssertionError("the search is incomplete, because it never reached: "
                    + missed.stream().map(Situation::description).toList());
        }
    }

    private static Path save(Failure failure, Path folder) {
        try {
            return Files.writeString(
                    Files.createDirectories(folder)
                            .resolve("fuzz-" + failure.seed() + ".svg")
                            .toAbsolutePath(),
                    failure.diagram());
        } catch (IOException unwritable) {
            throw new UncheckedIOException(
                    failure.violation() + "; its diagram cannot be saved in " + folder, unwritable);
        }
    }
}
