package io.kvorum.tck.search;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DifferencesTest {
    private final List<Integer> expected = IntStream.range(0, 1_100).boxed().toList();

    @Test
    void theMessageShowsOnlyTheFirstElementsThatDiffer() {
        List<Integer> found = expected.stream().filter(row -> row != 700).toList();

        assertThatThrownBy(() -> Differences.requireEqual(found, expected, "rows"))
                .hasMessage("""
                rows: found 1099, expected 1100; the first 700 are equal. The next ones are
                  found:    [701, 702, 703]
                  expected: [700, 701, 702]""");
    }

    @Test
    void aMissingEndIsADifference() {
        assertThatThrownBy(() -> Differences.requireEqual(expected.subList(0, 1_099), expected, "rows"))
                .hasMessageEndingWith("found:    []\n  expected: [1099]");
    }
}
