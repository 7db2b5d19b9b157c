package io.kvorum.simulation;

import static io.kvorum.simulation.FaultPlan.milliseconds;

import io.kvorum.replication.driver.DriverSettings;
import io.kvorum.simulation.FaultPlan.Event;
import io.kvorum.simulation.FaultTriggers.Cue;
import io.kvorum.simulation.FaultTriggers.Reaction;
import io.kvorum.simulation.node.Parts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Aims half of the seeds at consensus (swarm testing). Such a seed leaves out some kinds of the ordinary faults, draws small messages, long
 * delays and held links, and adds faults that follow votes, elections, acknowledgements and commits.
 */
final class Swarm {
    private static final List<Reaction> REACTIONS = List.of(
            Reaction.CRASH,
            Reaction.CRASH,
            Reaction.CRASH_ALL,
            Reaction.DEPOSE,
            Reaction.DEPOSE,
            Reaction.HOLD,
            Reaction.PAUSE);

    private final RandomGenerator random;
    private final SimulationSettings settings;
    private final boolean aimed;
    private final int appendBytes;

    Swarm(RandomGenerator random, SimulationSettings settings) {
        this.random = random;
        this.settings = settings;
        this.aimed = random.nextBoolean()
                && !settings.selfHealing()
                && !settings.faultPause().isZero();
        this.appendBytes = oneOf(List.of(1, 1, 300));
    }

    /** A consensus without the setting ignores it. */
    Parts withLimits(Parts parts) {
        if (!aimed) {
            return parts;
        }
        Map<String, String> limited = new HashMap<>(parts.consensusSettings());
        limited.putIfAbsent(DriverSettings.APPEND_BYTES_MAX.name(), Integer.toString(appendBytes));
        return parts.withConsensusSettings(limited);
    }

    FaultPlan vary(FaultPlan ordinary) {
        if (!aimed) {
            return ordinary;
        }
        Map<Class<?>, Boolean> kept = new HashMap<>();
        int keptPercent = oneOf(List.of(0, 25, 60));
        List<Event> events = new ArrayList<>();
        for (Event event : ordinary.events()) {
            if (kept.computeIfAbsent(event.fault().getClass(), kind -> random.nextInt(100) < keptPercent)) {
                events.add(new Event(event.at(), withLateMessages(event.fault())));
            }
        }
        if (random.nextBoolean()) {
            // A fault can then come between a write and its sync.
            events.add(new Event(
                    Duration.ZERO,
                    new Fault.SlowDisks(0, Integer.MAX_VALUE, milliseconds(random, 1, 3), settings.duration())));
        }
        if (random.nextBoolean()) {
            addSeriesOfLeaders(events);
        } else {
            addTriggers(events);
        }
        events.sort(Comparator.comparing(Event::at));
        return new FaultPlan(events);
    }

    private Fault withLateMessages(Fault fault) {
        if (fault instanceof Fault.Isolate isolation && random.nextBoolean()) {
            return new Fault.Hold(isolation.member(), isolation.duration());
        }
        return fault instanceof Fault.Weather weather && random.nextBoolean()
                ? new Fault.Weather(
                        weather.loss(), weather.duplication(), milliseconds(random, 300, 3_000), weather.duration())
                : fault;
    }

    /** Each leader gets only part of its work done. */
    private void addSeriesOfLeaders(List<Event> events) {
        for (Duration at = milliseconds(random, 0, 3_000);
                at.compareTo(settings.duration()) < 0;
                at = at.plusSeconds(6)) {
            events.add(new Event(
                    at,
                    new Fault.Triggered(
                            Cue.ELECTION, random.nextInt(1, 4), Duration.ZERO, Reaction.DEPOSE, duration())));
            events.add(new Event(
                    at, new Fault.Triggered(Cue.FIRST_COMMIT, 1, Duration.ZERO, Reaction.DEPOSE, duration())));
            events.add(new Event(at, new Fault.Triggered(Cue.COMMIT, 1, delay(), Reaction.DEPOSE, duration())));
        }
    }

    private void addTriggers(List<Event> events) {
        List<Cue> cues = List.of(oneOf(List.of(Cue.values())), oneOf(List.of(Cue.values())));
        List<Reaction> reactions = List.of(oneOf(REACTIONS), oneOf(REACTIONS));
        for (Duration at = Duration.ZERO;
                at.compareTo(settings.duration()) < 0;
                at = at.plus(milliseconds(random, 500, 3_000))) {
            Cue cue = oneOf(cues);
            events.add(new Event(
                    at, new Fault.Triggered(cue, random.nextInt(1, 4), delay(), oneOf(reactions), duration())));
            if (cue != Cue.ACKNOWLEDGEMENT && cue != Cue.COMMIT) {
                // These cues need an election.
                events.add(new Event(at, new Fault.Triggered(Cue.COMMIT, 1, delay(), Reaction.DEPOSE, duration())));
            }
        }
    }

    /** None, or up to a few round trips. */
    private Duration delay() {
        return Duration.ofNanos(random.nextBoolean() ? 0 : random.nextInt(2_000_000));
    }

    private Duration duration() {
        return milliseconds(random, 500, 4_000);
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
