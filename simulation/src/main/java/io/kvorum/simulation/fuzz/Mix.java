package io.kvorum.simulation.fuzz;

import static io.kvorum.simulation.fuzz.Setup.oneOf;

import io.kvorum.simulation.fuzz.Observer.Cue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * How often each kind of event occurs in one run. Every seed draws its own mix and leaves kinds out (swarm testing), because a bug often
 * needs many events of a few kinds, and none of another.
 */
final class Mix {
    /** What can be done to a member, at a random time or after a cue. */
    enum Fault {
        CRASH,
        CRASH_ALL,
        SHUT_DOWN,
        ISOLATE,
        HOLD_OUTGOING,
        HOLD_INCOMING,
        HOLD_ONE_LINK,
        /** Leaves it one peer, and cuts the two off from the rest. */
        KEEP_ONE_LINK,
        HOLD_DISK,
        PAUSE,
        /** Cuts it off, and lets another member campaign at once. */
        DEPOSE,
        CRASH_AND_DEPOSE,
        TIME_OUT,
        HINT,
        TRANSFER,
        READ,
        /** At it, at every member that believes in another leader, and at some of its followers. */
        READ_AT_DEPOSED,
        PROPOSE,
        /** Delivers messages that were set aside, maybe terms ago. */
        STRAGGLERS,
        FLUSH,
        CONDITION,
        CHANGE_MEMBERS
    }

    // Weights, among the kinds of steps that are possible.
    final int deliveries;
    final int syncs;
    final int tasks;
    final int ticks;
    final int proposals;
    final int reads;
    final int flushes;

    // Percentages.
    final int reordered;
    final int lost;
    final int duplicated;
    final int batched;
    final int tickBursts;
    final int backlogLost;
    final int stragglers;
    final int rivals;
    final int lateReactions;
    final int proposalsOfNewLeaders;
    final int probingReads;

    /** Whether a new partition ends the earlier ones. */
    final boolean onePartition;

    /** Whether the first member's disk syncs much less often than the others. */
    final boolean oneSlowDisk;

    final int stepsBetweenFaults;
    final int holdStepsMax;

    private final List<Fault> faults;
    private final Map<Cue, Reaction> reactions = new EnumMap<>(Cue.class);

    private record Reaction(int percent, List<Fault> faults) {}

    Mix(RandomGenerator random, boolean changesMembers) {
        deliveries = oneOf(random, 30, 100, 300);
        syncs = oneOf(random, 10, 50, 300);
        tasks = oneOf(random, 10, 100);
        ticks = oneOf(random, 3, 10);
        proposals = oneOf(random, 0, 1, 3, 8);
        reads = oneOf(random, 0, 1, 5);
        flushes = oneOf(random, 0, 0, 1, 4);
        reordered = oneOf(random, 0, 0, 5, 50);
        lost = oneOf(random, 0, 0, 2, 20);
        duplicated = oneOf(random, 0, 0, 2, 15);
        batched = oneOf(random, 0, 0, 30);
        tickBursts = oneOf(random, 0, 10, 50);
        backlogLost = oneOf(random, 0, 50, 100);
        stragglers = oneOf(random, 0, 0, 0, 10, 40);
        rivals = oneOf(random, 0, 0, 30, 100);
        lateReactions = oneOf(random, 0, 30, 100);
        proposalsOfNewLeaders = oneOf(random, 0, 50, 100, 100);
        probingReads = oneOf(random, 0, 30, 100);
        onePartition = random.nextInt(4) > 0;
        oneSlowDisk = random.nextInt(4) == 0;
        stepsBetweenFaults = oneOf(random, 15, 40, 120);
        holdStepsMax = oneOf(random, 30, 100, 400);
        List<Fault> possible = new ArrayList<>(Arrays.asList(Fault.values()));
        possible.removeAll(List.of(Fault.CHANGE_MEMBERS, Fault.STRAGGLERS));
        // Most bugs need several leaders.
        possible.addAll(List.of(Fault.DEPOSE, Fault.DEPOSE, Fault.DEPOSE, Fault.CRASH));
        faults = some(random, possible, oneOf(random, 2, 4, 12));
        if (changesMembers) {
            faults.addAll(List.of(Fault.CHANGE_MEMBERS, Fault.CHANGE_MEMBERS));
            possible.addAll(List.of(Fault.CHANGE_MEMBERS, Fault.CHANGE_MEMBERS, Fault.CHANGE_MEMBERS));
        }
        for (Cue cue : Cue.values()) {
            boolean frequent =
                    cue == Cue.ACKNOWLEDGEMENT || cue == Cue.COMMIT || cue == Cue.VOTE || cue == Cue.CAMPAIGN;
            int percent = frequent || cue == Cue.RESTART ? oneOf(random, 0, 0, 5, 25) : oneOf(random, 0, 30, 80);
            reactions.put(cue, new Reaction(percent, some(random, possible, oneOf(random, 1, 2, 4))));
        }
        if (random.nextBoolean()) {
            // A series of leaders that each get only part of their work done.
            for (Cue cue : List.of(Cue.ELECTION, Cue.FIRST_COMMIT)) {
                reactions.put(
                        cue,
                        new Reaction(
                                oneOf(random, 30, 60, 90),
                                List.of(random.nextInt(4) == 0 ? Fault.CRASH_AND_DEPOSE : Fault.DEPOSE)));
            }
        }
        if (random.nextInt(4) == 0) {
            // Only a crash at once shows that a message has left before its sync.
            reactions.put(
                    random.nextBoolean() ? Cue.VOTE : Cue.ACKNOWLEDGEMENT,
                    new Reaction(oneOf(random, 15, 40), List.of(Fault.CRASH)));
        }
    }

    private static List<Fault> some(RandomGenerator random, List<Fault> all, int count) {
        List<Fault> chosen = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            chosen.add(all.get(random.nextInt(all.size())));
        }
        return chosen;
    }

    Fault drawFault(RandomGenerator random) {
        return faults.get(random.nextInt(faults.size()));
    }

    /** The faults that follow one occurrence of a cue; mostly none. */
    List<Fault> drawReaction(RandomGenerator random, Cue cue) {
        Reaction reaction = reactions.get(cue);
        return reaction == null || random.nextInt(100) >= reaction.percent()
                ? List.of()
                : some(random, reaction.faults(), reaction.faults().size() == 1 ? 1 : oneOf(random, 1, 1, 2));
    }
}
