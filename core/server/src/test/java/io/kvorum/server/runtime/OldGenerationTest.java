package io.kvorum.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When garbage in the old generation is worth a collection. */
final class OldGenerationTest {
    private static final long MEBIBYTE = 1L << 20;

    private final OldGeneration generation = new OldGeneration();

    @Test
    void underLoadASmallOneGrowsByHalfAndALargeOneDoubles() {
        assertThat(generation.isDue(100 * MEBIBYTE, 149 * MEBIBYTE, 0)).isFalse();
        assertThat(generation.isDue(100 * MEBIBYTE, 151 * MEBIBYTE, 0)).isTrue();
        assertThat(generation.isDue(4_000 * MEBIBYTE, 7_000 * MEBIBYTE, 0)).isFalse();
        assertThat(generation.isDue(4_000 * MEBIBYTE, 8_001 * MEBIBYTE, 0)).isTrue();
    }

    @Test
    void aSmallOneMayGrowByWhatIsWorthACollection() {
        assertThat(generation.isDue(0, 15 * MEBIBYTE, 0)).isFalse();
        assertThat(generation.isDue(10 * MEBIBYTE, 25 * MEBIBYTE, 0)).isFalse();
        assertThat(generation.isDue(10 * MEBIBYTE, 27 * MEBIBYTE, 0)).isTrue();
    }

    @Test
    void aMarkingIsDueAfterLittleGrowthAtFirst() {
        assertThat(generation.isMarkingDue(15 * MEBIBYTE, 1_024 * MEBIBYTE)).isFalse();
        assertThat(generation.isMarkingDue(17 * MEBIBYTE, 1_024 * MEBIBYTE)).isTrue();
    }

    @Test
    void growthCountsFromTheSizeAfterTheGarbageOfTheLastMarkingWasFreed() {
        generation.onMarked(300 * MEBIBYTE);
        assertThat(generation.isMarkingDue(200 * MEBIBYTE, 8_192 * MEBIBYTE)).isFalse();
        assertThat(generation.isMarkingDue(266 * MEBIBYTE, 8_192 * MEBIBYTE)).isFalse();
        assertThat(generation.isMarkingDue(267 * MEBIBYTE, 8_192 * MEBIBYTE)).isTrue();
    }

    @Test
    void aMarkingStartsWellBeforeTheHeapIsFull() {
        generation.onMarked(700 * MEBIBYTE);
        assertThat(generation.isMarkingDue(799 * MEBIBYTE, 1_000 * MEBIBYTE)).isFalse();
        assertThat(generation.isMarkingDue(801 * MEBIBYTE, 1_000 * MEBIBYTE)).isTrue();
    }

    @Test
    void aCollectionWaitsUntilTheStateHasStoppedShrinking() {
        assertThat(generation.isDue(400 * MEBIBYTE, 790 * MEBIBYTE, 300 * MEBIBYTE))
                .isFalse();
        assertThat(generation.isDue(400 * MEBIBYTE, 810 * MEBIBYTE, 292 * MEBIBYTE))
                .isFalse();
        assertThat(generation.isDue(400 * MEBIBYTE, 830 * MEBIBYTE, 284 * MEBIBYTE))
                .isFalse();
        assertThat(generation.isDue(400 * MEBIBYTE, 830 * MEBIBYTE, 284 * MEBIBYTE - 1_000))
                .isTrue();
    }
}
