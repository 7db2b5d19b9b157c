package io.kvorum.client.http2;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadlineTest {
    @ParameterizedTest
    @ValueSource(strings = {"-PT1H", "-PT0.002S", "PT0.000000001S", "PT5S", "P2D", "P36500D"})
    void theHeaderIsAPositiveNumberOfUpToEightDigits(Duration time) {
        assertThat(Deadline.in(time).header()).matches("[1-9][0-9]{0,7}[mS]");
    }

    @Test
    void aPermitThatACallHasLeftDoesNotShortenABackoff() {
        Deadline backoff = Deadline.in(Duration.ofMillis(100));
        LockSupport.unpark(Thread.currentThread());
        backoff.sleep();
        assertThat(backoff.passed()).isTrue();
    }

    @Test
    void anInterruptEndsABackoffAndStaysPending() {
        Thread.currentThread().interrupt();
        Deadline.NEVER.sleep();
        assertThat(Thread.interrupted()).isTrue();
    }
}
