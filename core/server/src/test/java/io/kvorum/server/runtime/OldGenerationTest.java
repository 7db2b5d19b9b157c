package io.kvorum.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When garbage in the old generation is worth a collection. */
final class OldGenerationTest {
    private static final long MEBIBYTE = 1L << 20;
    private static final long SECOND = 1_000_000_000;

    private final AtomicLong busy = new AtomicLong();

    /** Of a member that works without a pause. */
    private final OldGeneration busyOne = new OldGeneration(() -> busy.addAndGet(SECOND));

    private final OldGeneration idleOne = new OldGeneration(busy::get);

    @Test
    void underLoadASmallOneGrowsByHalfAndALargeOneDoubles() {
        assertThat(busyOne.isDue(100 * MEBIBYTE, 149 * MEBIBYTE)).isFalse();
        assertThat(busyOne.isDue(100 * MEBIBYTE, 151 * MEBIBYTE)).isTrue();
        assertThat(busyOne.isDue(4_000 * MEBIBYTE, 7_000 * MEBIBYTE)).isFalse();
        assertThat(busyOne.isDue(4_000 * MEBIBYTE, 8_001 * MEBIBYTE)).isTrue();
    }

    @Test
    void aSmallOneMayGrowByWhatIsWorthACollection() {
        assertThat(busyOne.isDue(0, 15 * MEBIBYTE)).isFalse();
        assertThat(busyOne.isDue(10 * MEBIBYTE, 25 * MEBIBYTE)).isFalse();
        assertThat(busyOne.isDue(10 * MEBIBYTE, 27 * MEBIBYTE)).isTrue();
    }

    @Test
    void aSmallHeapIsCollectedEveryTwoMinutesWhileIdle() {
        assertThat(secondsOfCollections(idleOne, 20 * MEBIBYTE)).containsExactly(12, 132, 252);
        busy.addAndGet(SECOND);
        assertThat(secondsOfCollections(idleOne, 20 * MEBIBYTE)).containsExactly(13, 133, 253);
        assertThat(secondsOfCollections(busyOne, 20 * MEBIBYTE)).isEmpty();
    }

    /** The first client after the pause, and the other members, would notice the collection. */
    @Test
    void aLargerHeapIsNotCollectedForBeingIdle() {
        assertThat(secondsOfCollections(idleOne, 100 * MEBIBYTE)).isEmpty();
    }

    private static List<Integer> secondsOfCollections(OldGeneration generation, long kept) {
        return IntStream.rangeClosed(1, 300)
                .filter(second -> generation.isDue(kept, kept))
                .boxed()
                .toList();
    }
}
