package io.kvorum.simulation.measure;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.simulation.measure.Scenario.Action;
import io.kvorum.simulation.measure.Scenario.ScriptedFault;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.MemberId;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Injects the faults of a scenario, and measures the time from each until a write that was sent after it succeeds. */
final class Failovers {
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(50);
    /** One-way trips until a peer knows that a process is gone: the connection closes, it reconnects, and is refused. */
    private static final int DETECTION_TRIPS = 3;

    private final Scenario scenario;
    private final MeasuredCluster cluster;
    private final Simulation simulation;
    /** The faults in force, which may overlap. */
    private final List<Effect> effects = new ArrayList<>();

    private record Effect(Action action, List<Integer> members) {}

    Failovers(Scenario scenario, MeasuredCluster cluster) {
        this.scenario = scenario;
        this.cluster = cluster;
        this.simulation = cluster.simulation;
    }

    /** Milliseconds for each fault; infinite if no write succeeded in time. */
    List<Double> measure() {
        List<CompletableFuture<Double>> times = new ArrayList<>();
        for (ScriptedFault fault : scenario.faults()) {
            CompletableFuture<Double> time = new CompletableFuture<>();
            times.add(time);
            simulation.after(fault.at(), () -> {
                inject(fault);
                // After the other faults of the same instant.
                simulation.after(Duration.ZERO, () -> probe(simulation.nanoseconds(), time));
                simulation.after(MeasuredCluster.LIMIT, () -> time.complete(Double.POSITIVE_INFINITY));
            });
        }
        while (!times.stream().allMatch(CompletableFuture::isDone)) {
            simulation.runFor(PROBE_INTERVAL);
        }
        return times.stream().map(CompletableFuture::join).toList();
    }

    private void probe(long since, CompletableFuture<Double> time) {
        if (!time.isDone()) {
            for (SimulatedNode node : cluster.nodes) {
                if (node.isServing()) {
                    Reply<Object> reply = Reply.of(
                            response -> time.complete((simulation.nanoseconds() - since) / 1e6), failure -> {});
                    node.services().call(RequestContext.background(Runnable::run), SteadyState.PUT, reply);
                }
            }
            simulation.after(PROBE_INTERVAL, () -> probe(since, time));
        }
    }

    private void inject(ScriptedFault fault) {
        List<Integer> victims = fault.members();
        if (victims.isEmpty()) {
            victims = List.of(cluster.leader()
                    .orElseThrow(() -> new IllegalStateException("there is no leader for '" + fault.text() + "'")));
        }
        Effect effect = new Effect(fault.action(), victims);
        effects.add(effect);
        applyEffects();
        fault.duration()
                .ifPresent(duration -> simulation.after(duration, () -> {
                    effects.remove(effect);
                    applyEffects();
                }));
    }

    private void applyEffects() {
        cluster.network.heal();
        for (int member = 0; member < cluster.nodes.size(); member++) {
            SimulatedNode node = cluster.nodes.get(member);
            boolean killed = suffers(member, Action.KILL);
            boolean down = killed || suffers(member, Action.CRASH);
            for (int other = 0; other < cluster.nodes.size(); other++) {
                MemberId peer = cluster.nodes.get(other).id();
                if (areSeparated(member, other)) {
                    cluster.network.cut(node.id(), peer);
                } else if (killed && node.isAlive() && other != member) {
                    simulation.after(
                            scenario.latency(member, other).multipliedBy(DETECTION_TRIPS),
                            () -> cluster.network.hintGone(node.id(), peer));
                }
            }
            if (down && node.isAlive()) {
                node.crash(killed ? CrashLoss.NOTHING : CrashLoss.RANDOM);
            } else if (!down && !node.isAlive()) {
                node.start();
            }
            if (suffers(member, Action.PAUSE)) {
                node.runtime().pause();
            } else {
                node.runtime().resume();
            }
        }
    }

    private boolean suffers(int member, Action action) {
        return victimsOf(action).anyMatch(victims -> victims.contains(member));
    }

    private boolean areSeparated(int one, int other) {
        return victimsOf(Action.ISOLATE).anyMatch(victims -> victims.contains(one) != victims.contains(other));
    }

    private Stream<List<Integer>> victimsOf(Action action) {
        return effects.stream().filter(effect -> effect.action() == action).map(Effect::members);
    }
}
