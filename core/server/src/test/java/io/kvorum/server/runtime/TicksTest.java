package io.kvorum.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TicksTest {
    /** The origin is one at which the clock overflows. */
    @ParameterizedTest
    @CsvSource({"100, 0, 100", "100, 903, 1000", "250, 760, 1000", "1000, 17, 1000", "100, 950, 1000", "100, 951, 1100"
    })
    void aTickIsAtTheFirstMultipleThatIsHalfAPeriodAway(long period, long now, long tick) {
        long origin = Long.MAX_VALUE - 5;

        assertThat(new Ticks(origin).delay(Duration.ofNanos(period), origin + now))
                .isEqualTo(Duration.ofNanos(tick - now));
    }
}
