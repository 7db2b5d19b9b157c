package io.kvorum.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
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
    void littleGarbageIsCollectedWhenNobodyHasCalledForAWhile() {
        assertThat(IntStream.range(0, 5).mapToObj(second -> idleOne.isDue(40 * MEBIBYTE, 60 * MEBIBYTE)))
                .containsExactly(false, false, false, false, true);
        assertThat(idleOne.isDue(55 * MEBIBYTE, 60 * MEBIBYTE)).isFalse();
        busy.addAndGet(SECOND);
        assertThat(idleOne.isDue(40 * MEBIBYTE, 60 * MEBIBYTE)).isFalse();
    }

    /** The first caller after a pause, and the other members, would notice how long that takes. */
    @Test
    void aLargeHeapIsLeftAloneWhenNobodyCalls() {
        assertThat(IntStream.range(0, 10).anyMatch(second -> idleOne.isDue(300 * MEBIBYTE, 500 * MEBIBYTE)))
                .isFalse();
    }

    @Test
    void anIdleMemberShrinksASmallHeapEveryTwoMinutes() {
        assertThat(secondsOfShrinks(idleOne, 20 * MEBIBYTE)).containsExactly(12, 132, 252);
        assertThat(secondsOfShrinks(idleOne, 100 * MEBIBYTE)).isEmpty();
        assertThat(secondsOfShrinks(busyOne, 20 * MEBIBYTE)).isEmpty();
    }

    @Test
    void theKeysThatALargeStartHasReadAreNoReasonToCollect() {
        assertThat(busyOne.kept(17 * MEBIBYTE, 600 * MEBIBYTE)).isEqualTo(600 * MEBIBYTE);
        assertThat(busyOne.kept(17 * MEBIBYTE, 700 * MEBIBYTE)).isEqualTo(600 * MEBIBYTE);
        assertThat(busyOne.kept(500 * MEBIBYTE, 700 * MEBIBYTE)).isEqualTo(500 * MEBIBYTE);
        assertThat(idleOne.kept(0, 600 * MEBIBYTE)).isZero();
    }

    @Test
    void underLoadASmallHeapGetsALargerShareOfRoom() {
        assertThat(HeapRoom.forLoad(0)).isEqualTo(new HeapRoom(75, 80));
        assertThat(HeapRoom.forLoad(24 * MEBIBYTE)).isEqualTo(new HeapRoom(50, 55));
        assertThat(HeapRoom.forLoad(64_000 * MEBIBYTE)).isEqualTo(new HeapRoom(25, 30));
    }

    private static List<Integer> secondsOfShrinks(OldGeneration generation, long kept) {
        List<Integer> seconds = new ArrayList<>();
        for (int second = 1; second <= 300; second++) {
            assertThat(generation.isDue(kept, kept)).isFalse();
            if (generation.shrinks(kept)) {
                seconds.add(second);
            }
        }
        return seconds;
    }
}
