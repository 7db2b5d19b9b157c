package io.kvorum.engine.corruption;

import io.kvorum.engine.divergence.Majority;
import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.Map;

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

    /** Judges hashes that can be compared. The parameters are those of {@link Majority#of}. */
    static HashVerdict of(Map<MemberId, Integer> hashes, int members, List<MemberId> voters) {
        if (hashes.values().stream().distinct().count() <= 1) {
            return new HashVerdict(List.of(), false);
        }
        List<MemberId> majority = Majority.of(hashes, members, voters);
        if (majority.isEmpty()) {
            return new HashVerdict(List.of(), true);
        }
        return new HashVerdict(
                hashes.keySet().stream()
                        .filter(member -> !majority.contains(member))
                        .sorted()
                        .toList(),
                false);
    }

    boolean isClean() {
        return deviating.isEmpty() && !undecided;
    }
}
