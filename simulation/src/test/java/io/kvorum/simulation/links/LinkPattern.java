package io.kvorum.simulation.links;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The working links among five members. Member 0 is the leader when the other links are cut.
 *
 * @param links one bit per pair of members, set if the link works in both directions
 */
record LinkPattern(int links) {
    static final int MEMBERS = 5;
    private static final int MAJORITY = 3;
    private static final int PAIRS = 10;

    static List<LinkPattern> all() {
        return IntStream.range(0, 1 << PAIRS).mapToObj(LinkPattern::new).toList();
    }

    /** One pattern of each class of patterns that differ only in the numbering of the followers. */
    static List<LinkPattern> classes() {
        List<List<Integer>> numberings = new ArrayList<>();
        addNumberings(List.of(0), numberings);
        return all().stream()
                .filter(pattern -> numberings.stream().allMatch(numbers -> pattern.links <= pattern.renumber(numbers)))
                .toList();
    }

    /** The pattern in which one member has all its links, and there are no others. */
    static LinkPattern star(int hub) {
        return new LinkPattern(members()
                .filter(other -> other != hub)
                .map(other -> bit(hub, other))
                .sum());
    }

    static IntStream members() {
        return IntStream.range(0, MEMBERS);
    }

    boolean connects(int one, int other) {
        return one == other || (links & bit(one, other)) != 0;
    }

    /** The member and those to which it has a direct link. */
    Set<Integer> reachedBy(int member) {
        return members().filter(other -> connects(member, other)).boxed().collect(Collectors.toSet());
    }

    Set<Integer> membersThatReachAMajority() {
        return members()
                .filter(member -> reachedBy(member).size() >= MAJORITY)
                .boxed()
                .collect(Collectors.toSet());
    }

    private int renumber(List<Integer> numbers) {
        int renumbered = 0;
        for (int high = 1; high < MEMBERS; high++) {
            for (int low = 0; low < high; low++) {
                renumbered |= connects(low, high) ? bit(numbers.get(low), numbers.get(high)) : 0;
            }
        }
        return renumbered;
    }

    private static void addNumberings(List<Integer> prefix, List<List<Integer>> numberings) {
        if (prefix.size() == MEMBERS) {
            numberings.add(prefix);
        }
        members().filter(next -> !prefix.contains(next)).forEach(next -> {
            List<Integer> longer = new ArrayList<>(prefix);
            longer.add(next);
            addNumberings(longer, numberings);
        });
    }

    private static int bit(int one, int other) {
        int high = Math.max(one, other);
        return 1 << (high * (high - 1) / 2 + Math.min(one, other));
    }

    @Override
    public String toString() {
        return members()
                .boxed()
                .flatMap(low -> members()
                        .filter(high -> low < high && connects(low, high))
                        .mapToObj(high -> low + "-" + high))
                .collect(Collectors.joining(" ", "links [", "]"));
    }
}
