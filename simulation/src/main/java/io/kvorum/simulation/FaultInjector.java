package io.kvorum.simulation;

import io.kvorum.simulation.LastingFaults.Effect;
import io.kvorum.simulation.diagram.TraceEvent;
import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SharedSystemFailure;
import io.kvorum.simulation.node.SharedSystems;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.tck.sim.SimulatedCrash;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.disk.DiskFailure;
import io.kvorum.tck.sim.disk.DiskObserver;
import io.kvorum.tck.sim.disk.DiskStep;
import io.kvorum.tck.sim.network.SimulatedNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Does to the members and their network what a plan says, and undoes it in the end. */
final class FaultInjector {
    private static final Duration GOOD_DELAY_MINIMUM = Duration.ofNanos(100_000);
    private static final Duration GOOD_DELAY_MAXIMUM = Duration.ofNanos(500_000);
    private static final Duration RETRY = Duration.ofMillis(500);

    private final Simulation simulation;
    private final SimulatedNetwork network;
    private final Fleet fleet;
    private final SharedSystems shared;
    private final Coverage coverage;
    private final Trace trace;
    private final MajorityLoss majority;
    private final RandomGenerator hints;
    private final LastingFaults lasting;
    private final FaultTriggers triggers;
    private SelfHealing healing;
    private Consumer<Duration> burst;
    private boolean over;

    FaultInjector(
            Simulation simulation,
            SimulatedNetwork network,
            Fleet fleet,
            SharedSystems shared,
            Coverage coverage,
            Trace trace,
            MajorityLoss majority) {
        this.simulation = simulation;
        this.network = network;
        this.fleet = fleet;
        this.shared = shared;
        this.coverage = coverage;
        this.trace = trace;
        this.majority = majority;
        this.hints = simulation.random("hints");
        this.lasting = new LastingFaults(simulation);
        this.triggers = new FaultTriggers(simulation, fleet, fault -> {
            if (!over) {
                inject(fault);
            }
        });
    }

    FaultTriggers triggers() {
        return triggers;
    }

    /** Enables the faults of the healing scenario, and lets the hosts decide whether a member may start. */
    void enableHealing(SelfHealing scenario, Consumer<Duration> startBurst) {
        healing = scenario;
        burst = startBurst;
    }

    /** Whether a member stopped because it found its data lost, and will have itself replaced. */
    boolean recordDataLoss(SimulatedNode node, Throwable cause) {
        return healing != null && healing.recordDataLoss(node, cause);
    }

    Optional<SimulatedNode> leader() {
        return Optional.ofNullable(node(Fault.LEADER));
    }

    /** Lets everything in the plan happen in its time. */
    void schedule(FaultPlan plan) {
        for (FaultPlan.Event event : plan.events()) {
            simulation.after(event.at(), () -> {
                if (!over) {
                    inject(event.fault());
                }
            });
        }
    }

    /** Whether a member stopped, or did not start, because its disk or what it shares was made to fail: it may then. */
    static boolean isExcused(Throwable cause) {
        for (Throwable why = cause; why != null; why = why.getCause()) {
            if (why instanceof DiskFailure || why instanceof SharedSystemFailure) {
                return true;
            }
        }
        return false;
    }

    /** Ends all faults; whoever is down starts again. */
    void heal() {
        over = true;
        lasting.forget();
        network.heal();
        shared.heal();
        clearWeather();
        for (SimulatedNode node : fleet.nodes()) {
            node.disk().observe(new DiskObserver() {});
            node.disk().setCapacity(Long.MAX_VALUE);
            node.disk().failNoMore();
            node.setClockRate(1);
            node.setSyncTime(Duration.ZERO);
            if (node.isAlive()) {
                node.runtime().resume();
            }
        }
        List.copyOf(fleet.nodes()).forEach(this::startIfDown);
    }

    /** Starts a member, and again until it starts. */
    void startIfDown(SimulatedNode node) {
        if (node.isAlive() || !fleet.isMeantToRun(node)) {
            return;
        }
        if (node.isPowered()) {
            // It has stopped by itself a moment ago
            node.crash(CrashLoss.RANDOM);
        }
        if (healing != null && !healing.hosts().mayStart(node)) {
            return;
        }
        coverage.count("starts");
        boolean started;
        try {
            started = node.start();
        } catch (RuntimeException refusal) {
            if (majority.awaits(node) && refusal instanceof IllegalStateException && !isExcused(refusal)) {
                passOn(node, refusal);
                return;
            }
            if (!isExcused(refusal) && !recordDataLoss(node, refusal)) {
                throw refusal;
            }
            trace.say(node.id() + " refuses to start: " + refusal.getMessage());
            node.crash(CrashLoss.NOTHING);
            started = false;
        }
        if (started) {
            trace.setState(node.id(), TraceEvent.State.RUNNING);
            trace.say(node.id() + " starts");
            if (majority.awaits(node)) {
                majority.survived(node);
            }
        } else {
            simulation.after(RETRY, () -> startIfDown(node));
        }
    }

    /** The one that was to go on alone was about to be removed: another one is. */
    private void passOn(SimulatedNode node, RuntimeException refusal) {
        trace.say(node.id() + " refuses to be the only member: " + refusal.getMessage());
        node.crash(CrashLoss.NOTHING);
        SimulatedNode next = majority.refused(node);
        if (next == null) {
            throw refusal;
        }
        startIfDown(next);
    }

    private boolean loseMajority(Fault.LostMajority fault) {
        SimulatedNode survivor = majority.happen(fault.survivor(), fault.loss());
        if (survivor == null) {
            return false;
        }
        trace.say("all members are lost except " + survivor.id() + ", which will continue alone");
        simulation.after(fault.down(), () -> startIfDown(survivor));
        return true;
    }

    /** A member has stopped itself: it loses its power, and starts again. */
    void halted(SimulatedNode node) {
        // Not in the middle of the dying node's own call.
        simulation.after(Duration.ofMillis(1), () -> {
            if (!node.isAlive()) {
                // A process that has outlived its member is still using the disk.
                if (healing == null || node.isPowered()) {
                    node.crash(CrashLoss.RANDOM);
                }
                simulation.after(RETRY, () -> startIfDown(node));
            }
        });
    }

    void inject(Fault fault) {
        // Resolved first, because the fault may change the leader or the places.
        List<MemberId> targets = targets(fault);
        String target = fault instanceof Fault.Healing loss
                ? healing.faults().hostOf(loss).name()
                : targets.size() == 1 ? "member=" + targets.get(0) : "members=" + targets;
        if (apply(fault)) {
            coverage.count(fault.name());
            // A burst is load, and a planned crash counts among the crashes if it happens.
            coverage.add(
                    "faults",
                    fault instanceof Fault.Burst
                                    || fault instanceof Fault.CrashAtJoinStep
                                    || fault instanceof Fault.Triggered
                            ? 0
                            : 1);
            trace.fault(targets, "fault: " + fault.describe(target));
        }
    }

    private List<MemberId> targets(Fault fault) {
        Stream<SimulatedNode> nodes = Stream.empty();
        if (fault instanceof Fault.Split split) {
            nodes = group(split.groups());
        } else if (fault instanceof Fault.Isolate isolation) {
            nodes = group(place(isolation.member()));
        } else if (fault instanceof Fault.OfMember single) {
            nodes = Stream.ofNullable(node(single.member()));
        } else if (fault instanceof Fault.LostMajority || fault instanceof Fault.CrashAll) {
            nodes = fleet.nodes().stream();
        }
        return nodes.map(SimulatedNode::id).toList();
    }

    private Stream<SimulatedNode> group(int places) {
        return fleet.nodes().stream().filter(node -> (places >> fleet.nodes().indexOf(node) & 1) == 1);
    }

    /** Returns whether there was anything to do it to. */
    private boolean apply(Fault fault) {
        if (fault instanceof Fault.Crash crash) {
            return crash(node(crash.member()), crash.loss(), crash.down());
        } else if (fault instanceof Fault.CrashAtStep crash) {
            return crashAtStep(node(crash.member()), crash);
        } else if (fault instanceof Fault.CrashAll crash) {
            List.copyOf(fleet.nodes()).forEach(node -> crash(node, crash.loss(), crash.down()));
            return true;
        } else if (fault instanceof Fault.LostMajority lost) {
            return loseMajority(lost);
        } else if (fault instanceof Fault.Isolate isolation) {
            maybeHintGone(node(isolation.member()));
            return split(place(isolation.member()), isolation.duration());
        } else if (fault instanceof Fault.Depose deposal) {
            return depose(node(deposal.member()), deposal.duration());
        } else if (fault instanceof Fault.Hold hold) {
            return hold(node(hold.member()), hold.duration());
        } else if (fault instanceof Fault.Triggered triggered) {
            triggers.arm(triggered);
            return true;
        } else if (fault instanceof Fault.Split split) {
            return split(split.groups(), split.duration());
        } else if (fault instanceof Fault.OneWay oneWay) {
            return cutOneWay(node(oneWay.member()), oneWay);
        } else if (fault instanceof Fault.Weather weather) {
            return worsenWeather(weather);
        } else if (fault instanceof Fault.Pause pause) {
            return pause(node(pause.member()), pause.duration());
        } else if (fault instanceof Fault.Slow slow) {
            return slowDown(
                    node(slow.member()),
                    simulation.nanoseconds() + slow.duration().toNanos());
        } else if (fault instanceof Fault.SlowDisks slow) {
            return slowDownDisks(slow);
        } else if (fault instanceof Fault.Intruder intrusion) {
            return intrude(intrusion.duration());
        } else if (fault instanceof Fault.Transfer transfer) {
            return transfer(node(transfer.member()));
        } else if (fault instanceof Fault.DiskError error) {
            return failDisk(node(error.member()), error.sync());
        } else if (fault instanceof Fault.FullDisk full) {
            return fillDisk(node(full.member()), full.duration());
        } else if (fault instanceof Fault.Shared common) {
            shared.fail(common.name(), common.duration());
            return true;
        } else if (fault instanceof Fault.Emptied emptied) {
            return empty(node(emptied.member()), emptied.down());
        } else if (fault instanceof Fault.Healing loss) {
            return healing.faults().inject(loss);
        } else if (fault instanceof Fault.CrashAtJoinStep crash) {
            healing.crashes().arm(crash);
            return true;
        } else if (fault instanceof Fault.Burst requests) {
            burst.accept(requests.duration());
            return true;
        }
        return changeClock(fault);
    }

    private boolean intrude(Duration duration) {
        boolean understood =
                fleet.nodes().stream().allMatch(node -> node.parts().raftFormats());
        if (understood) {
            new SimulatedIntruder(simulation, network, fleet).talkFor(duration);
        }
        return understood;
    }

    private boolean changeClock(Fault fault) {
        SimulatedNode node = node(((Fault.OfMember) fault).member());
        if (node == null) {
            return false;
        }
        if (fault instanceof Fault.WallJump jump) {
            node.setWallSkew(jump.skew());
        } else if (fault instanceof Fault.Drift drift) {
            node.setClockRate(drift.rate());
        }
        return true;
    }

    private boolean crash(SimulatedNode node, CrashLoss loss, Duration down) {
        if (node != null && healing != null && healing.hosts().crashApplicant(node, down)) {
            coverage.count("crashed processes");
            return true;
        }
        if (node == null || !node.isAlive()) {
            return false;
        }
        coverage.count("crashed processes");
        node.crash(loss);
        maybeHintGone(node);
        simulation.after(down, () -> startIfDown(node));
        return true;
    }

    /** Half of the time, the others learn at once that a member is gone. For an isolated member that hint is wrong. */
    private void maybeHintGone(SimulatedNode gone) {
        if (gone != null && hints.nextBoolean()) {
            hintGone(gone);
        }
    }

    private void hintGone(SimulatedNode gone) {
        for (SimulatedNode told : fleet.nodes()) {
            if (told != gone) {
                simulation.after(
                        Duration.ofNanos(hints.nextInt(5_000_000)), () -> network.hintGone(gone.id(), told.id()));
            }
        }
    }

    private boolean depose(SimulatedNode node, Duration duration) {
        lasting.endAll(Effect.CUT);
        hintGone(node);
        return split(1 << fleet.nodes().indexOf(node), duration);
    }

    private boolean hold(SimulatedNode node, Duration duration) {
        if (node == null) {
            return false;
        }
        for (SimulatedNode other : fleet.nodes()) {
            if (other != node) {
                holdFor(node.id(), other.id(), duration);
                holdFor(other.id(), node.id(), duration);
            }
        }
        return true;
    }

    private void holdFor(MemberId from, MemberId to, Duration duration) {
        lasting.add(
                Effect.HOLD,
                List.of(from, to),
                duration,
                () -> network.hold(from, to),
                () -> network.release(from, to));
    }

    private boolean empty(SimulatedNode node, Duration down) {
        boolean crashed = crash(node, CrashLoss.NOTHING, down);
        if (crashed) {
            node.empty();
        }
        return crashed;
    }

    private boolean crashAtStep(SimulatedNode node, Fault.CrashAtStep fault) {
        if (node == null) {
            return false;
        }
        long step = node.disk().steps() + fault.stepsAhead();
        node.disk().observe(new DiskObserver() {
            @Override
            public void before(DiskStep taken) {
                if (!fault.after()) {
                    crashHere(taken);
                }
            }

            @Override
            public void after(DiskStep taken) {
                if (fault.after()) {
                    crashHere(taken);
                }
            }

            private void crashHere(DiskStep taken) {
                if (taken.number() == step) {
                    coverage.count("crashed processes");
                    coverage.count("crashes in the middle of writing");
                    node.crash(fault.loss());
                    trace.fault(
                            List.of(node.id()),
                            node.id() + " crashes " + (fault.after() ? "after " : "before ") + taken.kind() + " of "
                                    + taken.path());
                    simulation.after(fault.down(), () -> startIfDown(node));
                    throw new SimulatedCrash("planned");
                }
            }
        });
        return true;
    }

    private boolean split(int groups, Duration duration) {
        if (groups == 0) {
            return false;
        }
        List<SimulatedNode> nodes = fleet.nodes();
        for (int from = 0; from < nodes.size(); from++) {
            for (int to = 0; to < nodes.size(); to++) {
                if ((groups >> from & 1) != (groups >> to & 1)) {
                    cutFor(nodes.get(from), nodes.get(to), duration);
                }
            }
        }
        return true;
    }

    private boolean cutOneWay(SimulatedNode node, Fault.OneWay fault) {
        if (node == null) {
            return false;
        }
        for (SimulatedNode other : fleet.nodes()) {
            if (other != node) {
                cutFor(fault.mute() ? node : other, fault.mute() ? other : node, fault.duration());
            }
        }
        return true;
    }

    private void cutFor(SimulatedNode from, SimulatedNode to, Duration duration) {
        lasting.add(
                Effect.CUT,
                List.of(from.id(), to.id()),
                duration,
                () -> network.cut(from.id(), to.id()),
                () -> network.restore(from.id(), to.id()));
    }

    private boolean worsenWeather(Fault.Weather weather) {
        Runnable begin = () -> {
            network.setLoss(weather.loss());
            network.setDuplication(weather.duplication());
            network.setDelay(GOOD_DELAY_MINIMUM, weather.delayMaximum());
        };
        lasting.add(Effect.WEATHER, network, weather.duration(), begin, this::clearWeather);
        return true;
    }

    private void clearWeather() {
        network.setLoss(0);
        network.setDuplication(0);
        network.setDelay(GOOD_DELAY_MINIMUM, GOOD_DELAY_MAXIMUM);
    }

    private boolean pause(SimulatedNode node, Duration duration) {
        if (node == null || !node.isAlive()) {
            return false;
        }
        SimulatedRuntime life = node.runtime();
        lasting.add(Effect.PAUSE, life, duration, life::pause, life::resume);
        return true;
    }

    private boolean slowDown(SimulatedNode node, long until) {
        if (node == null || !node.isAlive() || over || simulation.nanoseconds() > until) {
            return false;
        }
        pause(node, Duration.ofMillis(40));
        simulation.after(Duration.ofMillis(41), () -> slowDown(node, until));
        return true;
    }

    private boolean slowDownDisks(Fault.SlowDisks fault) {
        int first = fault.member() == Fault.LEADER ? leaderPlace() : fault.member();
        for (int i = 0; first >= 0 && i < Math.min(fault.count(), fleet.nodes().size()); i++) {
            SimulatedNode node = node(first + i);
            lasting.add(
                    Effect.SLOW_DISK,
                    node,
                    fault.duration(),
                    () -> node.setSyncTime(fault.syncTime()),
                    () -> node.setSyncTime(Duration.ZERO));
        }
        return first >= 0;
    }

    private boolean transfer(SimulatedNode to) {
        SimulatedNode leader = node(Fault.LEADER);
        if (leader == null) {
            return false;
        }
        leader.consensus().transferLeadership(to.id()).whenComplete((done, failure) -> {
            if (failure == null) {
                coverage.count("transfers of leadership");
            }
        });
        return true;
    }

    private boolean failDisk(SimulatedNode node, boolean sync) {
        if (node == null || !node.isAlive()) {
            return false;
        }
        if (sync) {
            node.disk().failNextSync();
        } else {
            node.disk().failNextWrite();
        }
        return true;
    }

    private boolean fillDisk(SimulatedNode node, Duration duration) {
        if (node == null || !node.isAlive()) {
            return false;
        }
        long capacity = node.disk().used() + 100;
        lasting.add(
                Effect.FULL_DISK,
                node,
                duration,
                () -> node.disk().setCapacity(capacity),
                () -> node.disk().setCapacity(Long.MAX_VALUE));
        return true;
    }

    /** The member a fault names; null if it means the leader and none leads. */
    private SimulatedNode node(int member) {
        int place = member == Fault.LEADER ? leaderPlace() : member;
        return place < 0 ? null : fleet.nodes().get(place % fleet.nodes().size());
    }

    private int place(int member) {
        int place = member == Fault.LEADER ? leaderPlace() : member;
        return place < 0 ? 0 : 1 << place;
    }

    private int leaderPlace() {
        long highest = -1;
        int place = -1;
        List<SimulatedNode> nodes = fleet.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).isAlive()) {
                ConsensusStatus status = nodes.get(i).consensus().status();
                if (status.role() == ConsensusStatus.Role.LEADER && status.term() > highest) {
                    highest = status.term();
                    place = i;
                }
            }
        }
        return place;
    }
}
