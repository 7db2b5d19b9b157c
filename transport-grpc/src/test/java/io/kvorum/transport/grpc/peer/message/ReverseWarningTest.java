package io.kvorum.transport.grpc.peer.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ReverseWarningTest {
    private final ReverseWarning warning = new ReverseWarning();

    @Test
    void restartsOfAPeerCauseNoWarning() {
        for (int restart = 0; restart < 10; restart++) {
            assertThat(warningsDuring(2, true)).isZero();
            assertThat(warningsDuring(1, false)).isZero();
        }
    }

    @Test
    void eachLastingOutageCausesOneWarning() {
        for (int outage = 0; outage < 2; outage++) {
            assertThat(warningsDuring(60, true)).isOne();
            assertThat(warningsDuring(60, false)).isZero();
        }
    }

    private long warningsDuring(int pings, boolean reversed) {
        return IntStream.range(0, pings)
                .filter(ping -> warning.isDueAfterPing(reversed))
                .count();
    }
}
