package io.kvorum.ctl.top;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/** The last samples of a member. */
final class MemberHistory {
    /** Latencies are those of so many intervals. */
    private static final int SAMPLES = 10;

    private final Deque<MemberSample> samples = new ArrayDeque<>();

    /** Takes a sample; what has happened since those before it. The first one is compared with itself, so it has no rates. */
    Map<Measure, Double> values(MemberSample sample) {
        MemberSample before = samples.isEmpty() ? sample : samples.getLast();
        MemberSample early = samples.isEmpty() ? sample : samples.getFirst();
        samples.addLast(sample);
        if (samples.size() > SAMPLES) {
            samples.removeFirst();
        }
        return sample.values(before, early);
    }
}
