package io.kvorum.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When returning free heap is worth a pause. */
final class HeapShrinkingTest {
    private static final long MEBIBYTE = 1L << 20;

    private final HeapShrinking shrinking = new HeapShrinking();
    private long requests;
    private long capacity = 70 * MEBIBYTE;

    @Test
    void anIdleMemberShrinksOnceUntilItsHeapHasGrownAgain() {
        assertThat(secondsOfCollections(2, 20 * MEBIBYTE)).containsExactly(12);
        capacity += 2 * MEBIBYTE;
        assertThat(secondsOfCollections(2, 20 * MEBIBYTE)).isEmpty();
        capacity += 20 * MEBIBYTE;
        assertThat(secondsOfCollections(2, 20 * MEBIBYTE)).containsExactly(12);
    }

    @Test
    void aLightLoadIsNotIdleness() {
        assertThat(secondsOfCollections(200, 20 * MEBIBYTE)).isEmpty();
        assertThat(secondsOfCollections(0, 20 * MEBIBYTE)).containsExactly(12);
    }

    /** The first client after the pause, and the other members, would notice the collection. */
    @Test
    void aLargerHeapIsNotCollectedForBeingIdle() {
        capacity = 200 * MEBIBYTE;
        assertThat(secondsOfCollections(0, 100 * MEBIBYTE)).isEmpty();
    }

    private List<Integer> secondsOfCollections(long requestsPerSecond, long live) {
        List<Integer> seconds = new ArrayList<>();
        for (int second = 1; second <= 360; second++) {
            requests += requestsPerSecond;
            if (shrinking.isDue(requests, live, capacity)) {
                seconds.add(second);
                capacity = live;
                shrinking.onShrunk(capacity);
            }
        }
        return seconds;
    }
}
