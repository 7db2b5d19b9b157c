package io.kvorum.transport.grpc.peer.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.runtime.Clock;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class SnapshotPaceTest {
    @Test
    void peer5_theRateIsKept() {
        PaceClock clock = new PaceClock();
        SnapshotPace pace = new SnapshotPace(clock, 1_000_000);
        assertThat(pace.sent(500_000, OptionalLong.empty())).isEqualTo(500_000_000L);
        assertThat(pace.sent(500_000, OptionalLong.empty())).isEqualTo(1_000_000_000L);
        clock.now += 5_000_000_000L;
        assertThat(pace.sent(100_000, OptionalLong.empty())).isEqualTo(100_000_000L);
    }

    @Test
    void theSourceSetsTheRateUpToTheOperatorsLimit() {
        assertThat(secondsFor256Mebibytes(0, OptionalLong.of(256 << 20))).isEqualTo(1);
        assertThat(secondsFor256Mebibytes(0, OptionalLong.empty())).isEqualTo(4);
        assertThat(secondsFor256Mebibytes(32 << 20, OptionalLong.of(256 << 20))).isEqualTo(8);
        assertThat(secondsFor256Mebibytes(256 << 20, OptionalLong.of(128 << 20)))
                .isEqualTo(2);
        assertThat(secondsFor256Mebibytes(256 << 20, OptionalLong.empty())).isEqualTo(1);
    }

    private static double secondsFor256Mebibytes(long limit, OptionalLong sourceRate) {
        return new SnapshotPace(new PaceClock(), limit).sent(256 << 20, sourceRate) / 1e9;
    }

    private static final class PaceClock implements Clock {
        private long now = 17;

        @Override
        public long nanoseconds() {
            return now;
        }

        @Override
        public long wallMilliseconds() {
            return 0;
        }
    }
}
