package io.kvorum.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are short, and read at a glance. */
final class ProgressTest {
    @ParameterizedTest
    @CsvSource({"0, 0 s", "59, 59 s", "60, 1:00", "125, 2:05", "3600, 1:00:00", "45296, 12:34:56"})
    void durationsAreThoseOfAClock(long seconds, String text) {
        assertThat(Progress.duration(seconds)).isEqualTo(text);
    }
}
