package io.kvorum.engine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RevocationWindowTest {
    private static final long MILLISECOND = 1_000_000;

    private final RevocationWindow window = new RevocationWindow();

    private void fullRounds(int count, long latencyMillis, long workMicros) {
        for (int i = 0; i < count; i++) {
            window.onRound(window.size(), latencyMillis * MILLISECOND + window.size() * workMicros * 1_000);
        }
    }

    @ParameterizedTest(name = "latency {0} ms, {1} µs per lease")
    @CsvSource({"1, 20, 20", "1, 200, 20", "30, 20, 20", "300, 100, 150"})
    void aRoundAddsAboutTheAllowedDelay(long latencyMillis, long workMicros, long delayMillis) {
        fullRounds(30, latencyMillis, workMicros);
        for (int i = 0; i < 100; i++) {
            fullRounds(1, latencyMillis, workMicros);
            assertThat(window.size() * workMicros / 1_000).isBetween(delayMillis / 2, delayMillis * 2);
        }
    }

    @Test
    void itShrinksWhenTheLatencyRisesAndThenFindsItsShareAgain() {
        fullRounds(30, 1, 20);
        fullRounds(5, 100, 20);
        assertThat(window.size()).isLessThan(64);
        fullRounds(20, 100, 20);
        assertThat(window.size()).isGreaterThan(1_000);
    }

    @Test
    void aPauseInTheFirstRoundDoesNotRaiseTheAllowedDelay() {
        fullRounds(1, 2_000, 20);
        fullRounds(50, 1, 20);
        assertThat(window.size()).isLessThan(2_000);
    }

    @Test
    void itGrowsOnlyWhileItIsUsed() {
        for (int i = 0; i < 100; i++) {
            window.onRound(Math.min(100, window.size()), MILLISECOND);
        }
        assertThat(window.size()).isBetween(100L, 150L);
    }
}
