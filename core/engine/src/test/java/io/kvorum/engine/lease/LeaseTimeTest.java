package io.kvorum.engine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.runtime.Clock;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeaseTimeTest {
    private long nanoseconds;

    @ParameterizedTest
    @CsvSource({"true, 60", "false, 0"})
    void aJumpCountsOnlyIfTheClockSaysThatItIsControlled(boolean controlled, long countedSeconds) {
        LeaseTime time = new LeaseTime(new Clock() {
            @Override
            public long nanoseconds() {
                return nanoseconds;
            }

            @Override
            public long wallMilliseconds() {
                return 0;
            }

            @Override
            public boolean isControlled() {
                return controlled;
            }
        });

        nanoseconds = Duration.ofSeconds(60).toNanos();

        assertThat(Duration.ofNanos(time.now())).hasSeconds(countedSeconds);
    }
}
