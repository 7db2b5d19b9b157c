package io.kvorum.simulation;

import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/** Which faults happen when; can be made smaller event by event. */
record FaultPlan(List<Event> events) {
    private static final int LOST_MAJORITY_ONE_IN = 6;
    private static final int INTRUDER_ONE_IN = 4;
    private static final int SLOW_DISKS_ONE_IN = 3;
    private static final CrashLoss[] LOSSES = CrashLoss.values();

    FaultPlan {
        events = List.copyOf(events);
    }

    /** @param at virtual time after the begin of the run */
    record Event(Duration at, Fault fault) {}

    /**
     * Draws a plan.
     *
     * @param pause mean virtual time between two faults
     * @param mayLoseMajority whether the cluster may have to begin anew with one member, which happens once at most
     */
    static FaultPlan draw(
            RandomGenerator random, int members, Duration duration, Duration pause, boolean mayLoseMajority) {
        List<Event> events = new ArrayList<>();
        long time = random.nextLong(1 + 2 * pause.toMillis());
        while (time < duration.toMillis()) {
            events.add(new Event(Duration.ofMillis(time), drawFault(random, members)));
            time += 1 + random.nextLong(2 * pause.toMillis());
        }
        if (mayLoseMajority && random.nextInt(LOST_MAJORITY_ONE_IN) == 0) {
            CrashLoss loss = LOSSES[random.nextInt(LOSSES.length)];
            // Early enough that there are new members before the end
            Duration at = Duration.ofMillis(random.nextLong(1 + duration.toMillis() * 2 / 3));
            events.add(new Event(
                    at, new Fault.LostMajority(random.nextInt(members), loss, milliseconds(random, 1, 1_000))));
        }
        if (random.nextInt(INTRUDER_ONE_IN) == 0) {
            Duration at = Duration.ofMillis(random.nextLong(1 + duration.toMillis()));
            events.add(new Event(at, new Fault.Intruder(milliseconds(random, 1_000, 10_000))));
        }
        events.sort(Comparator.comparing(Event::at));
        return new FaultPlan(events);
    }

    /**
     * The same, and faults of what members share.
     *
     * @param names of these faults
     */
    FaultPlan withShared(RandomGenerator random, List<String> names, int members, Duration duration, Duration pause) {
        List<Event> all = new ArrayList<>(events);
        for (long time = random.nextLong(1 + 2 * pause.toMillis());
                time < duration.toMillis();
                time += 1 + random.nextLong(4 * pause.toMillis())) {
            int kind = random.nextInt(names.size() + 1);
            all.add(new Event(
                    Duration.ofMillis(time),
                    kind == names.size()
                            ? new Fault.Emptied(random.nextInt(members), milliseconds(random, 1, 2_000))
                            : new Fault.Shared(names.get(kind), milliseconds(random, 10, 6_000))));
        }
        all.sort(Comparator.comparing(Event::at));
        return new FaultPlan(all);
    }

    /** The same, and in some runs periods in which one, two or all members have slow disks. */
    FaultPlan withSlowDisks(RandomGenerator random, int members, Duration duration) {
        if (random.nextInt(SLOW_DISKS_ONE_IN) != 0) {
            return this;
        }
        List<Event> all = new ArrayList<>(events);
        Duration at = milliseconds(random, 1_000, 10_000);
        while (at.compareTo(duration) < 0) {
            int member = random.nextBoolean() ? Fault.LEADER : random.nextInt(members);
            int count = List.of(1, 1, 2, Integer.MAX_VALUE).get(random.nextInt(4));
            Duration syncTime = milliseconds(random, 15, random.nextInt(4) == 0 ? 1_500 : 400);
            Duration length = milliseconds(random, 1_000, 8_000);
            all.add(new Event(at, new Fault.SlowDisks(member, count, syncTime, length)));
            at = at.plus(length).plus(milliseconds(random, 1_000, 30_000));
        }
        all.sort(Comparator.comparing(Event::at));
        return new FaultPlan(all);
    }

    private static Fault drawFault(RandomGenerator random, int members) {
        int member = random.nextInt(3) == 0 ? Fault.LEADER : random.nextInt(members);
        CrashLoss loss = LOSSES[random.nextInt(LOSSES.length)];
        return switch (random.nextInt(20)) {
            case 0, 1, 2 -> new Fault.Crash(member, loss, milliseconds(random, 1, 3_000));
            case 3, 4, 5 ->
                new Fault.CrashAtStep(
                        member, 1 + random.nextInt(30), random.nextBoolean(), loss, milliseconds(random, 1, 2_000));
            case 6 -> new Fault.CrashAll(loss, milliseconds(random, 1, 1_000));
            case 7, 8 -> new Fault.Isolate(member, milliseconds(random, 100, 4_000));
            case 9 -> new Fault.Split(1 + random.nextInt(Math.max(1, (1 << members) - 2)), seconds(random));
            case 10 -> new Fault.OneWay(member, random.nextBoolean(), seconds(random));
            case 11, 12 ->
                new Fault.Weather(
                        random.nextInt(40) / 100.0,
                        random.nextInt(40) / 100.0,
                        milliseconds(random, 1, 300),
                        seconds(random));
            case 13, 14 ->
                // Nobody is more dangerous than a leader that wakes up late.
                new Fault.Pause(random.nextBoolean() ? Fault.LEADER : member, milliseconds(random, 50, 4_000));
            case 15 -> new Fault.Slow(member, seconds(random));
            case 16 ->
                random.nextBoolean()
                        ? new Fault.WallJump(member, Duration.ofSeconds(random.nextInt(7_200) - 3_600))
                        : new Fault.Drift(member, 1 + (random.nextInt(2_001) - 1_000) / 1_000_000.0);
            case 17 -> new Fault.DiskError(member, random.nextBoolean());
            case 18 -> new Fault.FullDisk(member, seconds(random));
            default -> new Fault.Transfer(random.nextInt(members));
        };
    }

    private static Duration seconds(RandomGenerator random) {
        return milliseconds(random, 500, 4_000);
    }

    static Duration milliseconds(RandomGenerator random, int minimum, int maximum) {
        return Duration.ofMillis(random.nextInt(minimum, maximum + 1));
    }

    /** The same without the events from one place to another. */
    FaultPlan without(int from, int to) {
        List<Event> rest = new ArrayList<>(events.subList(0, from));
        rest.addAll(events.subList(to, events.size()));
        return new FaultPlan(rest);
    }
}
