package io.kvorum.simulation;

import io.kvorum.simulation.Fault.Healing.Kind;
import io.kvorum.simulation.FaultPlan.Event;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Draws the faults of the healing scenario, on top of the general ones. */
final class HealingPlan {
    /** A kind that is listed twice is drawn twice as often. */
    private static final List<Kind> KINDS = List.of(
            Kind.WIPE,
            Kind.WIPE,
            Kind.WIPE,
            Kind.ROLLBACK,
            Kind.ROLLBACK,
            Kind.DAMAGE,
            Kind.DIVERGENCE,
            Kind.JOIN,
            Kind.LEAVE,
            Kind.LEAVE,
            Kind.IMPOSTOR,
            Kind.VANISHED_MOUNT,
            Kind.LATE_MOUNTS,
            Kind.WIPED_FIRST,
            Kind.REJECTED_CERTIFICATE);

    /** Fault kinds that must be able to outlast several join attempts, or an election. */
    private static final Set<Kind> LONG = EnumSet.of(
            Kind.ROLLBACK,
            Kind.IMPOSTOR,
            Kind.VANISHED_MOUNT,
            Kind.LATE_MOUNTS,
            Kind.WIPED_FIRST,
            Kind.REJECTED_CERTIFICATE);

    static final Event GROWTH = new Event(Duration.ZERO, new Fault.Healing(Kind.GROWTH, 0, Duration.ZERO));
    static final Event RESTORE = new Event(Duration.ZERO, new Fault.Healing(Kind.RESTORE, 0, Duration.ZERO));

    private static final int HOSTS_MAX = 9;
    private static final int EMPTIED_MAJORITY_ONE_IN = 4;
    private static final int EMPTIED_MAJORITY_ATTEMPTS = 8;
    private static final int GROWTH_ONE_IN = 3;
    private static final int RESTORE_ONE_IN = 3;
    private static final int LATE_MOUNT_ATTEMPTS = 4;
    private static final int OUTDATED_FLAGS_ONE_IN = 3;

    private final RandomGenerator random;
    private final List<Event> events;

    private HealingPlan(RandomGenerator random, List<Event> general) {
        this.random = random;
        this.events = new ArrayList<>(general);
    }

    static FaultPlan draw(RandomGenerator random, SimulationSettings settings) {
        Duration duration = settings.duration();
        Duration pause = settings.faultPause();
        HealingPlan plan = new HealingPlan(
                random,
                FaultPlan.draw(random, HOSTS_MAX, duration, pause, false).events());
        plan.disturbFounding();
        for (Duration at = plan.upTo(pause);
                at.compareTo(duration) < 0;
                at = at.plus(plan.upTo(pause.multipliedBy(3)))) {
            plan.addHealingFault(at);
        }
        if (random.nextInt(EMPTIED_MAJORITY_ONE_IN) == 0) {
            // The operator forces a new cluster before the fault phase ends.
            Duration half = duration.dividedBy(2);
            Duration wait = plan.upTo(half.compareTo(Duration.ofSeconds(30)) < 0 ? half : Duration.ofSeconds(30));
            // This fault needs a fully healthy cluster, which is rare here. Only the first attempt that finds one
            // applies.
            for (int attempt = 0; attempt < EMPTIED_MAJORITY_ATTEMPTS; attempt++) {
                plan.events.add(
                        new Event(plan.upTo(half), new Fault.Healing(Kind.EMPTIED_MAJORITY, plan.host(), wait)));
            }
        }
        if (random.nextInt(OUTDATED_FLAGS_ONE_IN) == 0) {
            plan.events.add(new Event(
                    plan.upTo(duration.dividedBy(2)), new Fault.Healing(Kind.OUTDATED_FLAGS, 0, Duration.ZERO)));
        }
        if (random.nextInt(GROWTH_ONE_IN) == 0) {
            plan.events.add(0, GROWTH);
            // Late mounts tempt a sole founder to found again. They too need a fully healthy cluster.
            for (int attempt = 0; attempt < LATE_MOUNT_ATTEMPTS; attempt++) {
                plan.events.add(new Event(
                        plan.upTo(duration), new Fault.Healing(Kind.LATE_MOUNTS, plan.host(), Duration.ofSeconds(20))));
            }
        } else if (random.nextInt(RESTORE_ONE_IN) == 0) {
            plan.events.add(0, RESTORE);
        }
        plan.events.sort(Comparator.comparing(Event::at));
        return new FaultPlan(plan.events);
    }

    private void disturbFounding() {
        if (random.nextBoolean()) {
            events.add(new Event(Duration.ZERO, crashAt(random.nextBoolean() ? JoinStep.AGREED : JoinStep.DECIDED)));
        }
        for (int wipes = random.nextInt(3); wipes > 0; wipes--) {
            events.add(new Event(shortDelay().multipliedBy(5), new Fault.Healing(Kind.WIPE, host(), shortDelay())));
        }
    }

    private void addHealingFault(Duration at) {
        Kind kind = KINDS.get(random.nextInt(KINDS.size()));
        Duration duration = upTo(Duration.ofSeconds(LONG.contains(kind) ? 10 : 3));
        int host = host();
        events.add(new Event(at, new Fault.Healing(kind, host, duration)));
        if (random.nextInt(3) == 0) {
            Kind accident = random.nextInt(3) == 0 ? Kind.FULL_VOLUME : Kind.DIRECTORY_CRASH;
            events.add(new Event(at, new Fault.Healing(accident, host, duration.plusSeconds(1))));
        }
        if (random.nextBoolean()) {
            events.add(new Event(at, crashAt(pick(JoinStep.values()))));
        }
        if (random.nextInt(4) == 0) {
            // Requests are in flight when the data is lost.
            Duration loss = kind == Kind.ROLLBACK ? at.plus(duration) : at;
            events.add(new Event(
                    loss.minusMillis(Math.min(100, loss.toMillis())), new Fault.Burst(Duration.ofMillis(150))));
        }
    }

    private Fault crashAt(JoinStep step) {
        return new Fault.CrashAtJoinStep(
                step,
                pick(Fault.CrashAtJoinStep.Victims.values()),
                shortDelay(),
                pick(CrashLoss.values()),
                upTo(Duration.ofSeconds(2)));
    }

    /** Draws a delay: immediate, a few message latencies, or a few heartbeats. */
    private Duration shortDelay() {
        return switch (random.nextInt(3)) {
            case 0 -> Duration.ZERO;
            case 1 -> upTo(Duration.ofMillis(2));
            default -> upTo(Duration.ofMillis(300));
        };
    }

    private int host() {
        return random.nextInt(3) == 0 ? Fault.LEADER : random.nextInt(HOSTS_MAX);
    }

    private <T> T pick(T[] values) {
        return values[random.nextInt(values.length)];
    }

    private Duration upTo(Duration limit) {
        return Duration.ofNanos(random.nextLong(1 + limit.toNanos()));
    }
}
