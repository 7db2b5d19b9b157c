package io.kvorum.engine.corruption;

import io.kvorum.spi.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Who has other rows than the majority (R320).
 *
 * @param deviating ascending; empty if all are equal, or if nobody can tell
 * @param undecided whether there are differences and no majority
 */
record HashVerdict(List<MemberId> deviating, boolean undecided) {
    HashVerdict {
        deviating = List.copyOf(deviating);
    }

    /**
     * Judges hashes that can be compared.
     *
     * @param hashes by member
     * @param members of the cluster, heard or not: more than half of them must have the same hash to be right
     * @param voters more than half of them must have it too. Otherwise learners, which often have a copy of the leader's data, could
     *     outvote the voters that the cluster needs for its quorum
     */
    static HashVerdict of(Map<MemberId, Integer> hashes, int members, List<MemberId> voters) {
        Map<Integer, List<MemberId>> byHash = new TreeMap<>();
        hashes.forEach((member, hash) ->
                byHash.computeIfAbsent(hash, first -> new ArrayList<>()).add(member));
        if (byHash.size() <= 1) {
            return new HashVerdict(List.of(), false);
        }
        boolean majority = byHash.values()
                .removeIf(alike -> alike.size() > members / 2
                        && alike.stream().filter(voters::contains).count() > voters.size() / 2);
        return majority
                ? new HashVerdict(
                        byHash.values().stream().flatMap(List::stream).sorted().toList(), false)
                : new HashVerdict(List.of(), true);
    }

    boolean isClean() {
        return deviating.isEmpty() && !undecided;
    }
}
