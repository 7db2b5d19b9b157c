package io.kvorum.simulation.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A time in which somebody has what only one can have. Virtual nanoseconds. */
public final class Hold {
    private final long begin;
    private long end;

    /** @param leaseEnd before which its lease does not end */
    public Hold(long begin, long leaseEnd) {
        this.begin = begin;
        this.end = leaseEnd;
    }

    /** It is given up, if it has not ended before. */
    public void endAt(long time) {
        end = Math.min(end, time);
    }

    /** Looks for two that overlap. */
    public static List<String> judge(String what, List<Hold> holds) {
        List<String> violations = new ArrayList<>();
        List<Hold> inTurn = new ArrayList<>(holds);
        inTurn.removeIf(hold -> hold.end <= hold.begin);
        inTurn.sort(Comparator.comparing(hold -> hold.begin));
        for (int i = 1; i < inTurn.size(); i++) {
            Hold before = inTurn.get(i - 1);
            Hold next = inTurn.get(i);
            if (next.begin < before.end) {
                violations.add("two clients held the " + what + " at the same time: one until " + before.end
                        + " ns, the other from " + next.begin + " ns");
            }
        }
        return violations;
    }
}
