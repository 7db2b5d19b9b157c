package io.kvorum.server.config;

import static io.kvorum.server.config.setting.PartSettings.LEASE_EXPIRY_RATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

final class LeaseExpiryRateTest {
    @Test
    void aRateInTheRangeIsKept() {
        assertThat(LEASE_EXPIRY_RATE.parse("2")).isEqualTo(2);
        assertThat(LEASE_EXPIRY_RATE.replacementReason("2")).isEmpty();
    }

    @Test
    void aRateOutsideTheRangeIsReplacedWithAWarning() {
        assertThat(LEASE_EXPIRY_RATE.parse("-1")).isZero();
        assertThat(LEASE_EXPIRY_RATE.replacementReason("-1")).isPresent();
        assertThat(LEASE_EXPIRY_RATE.parse("5000000000")).isEqualTo(1_000_000);
        assertThat(LEASE_EXPIRY_RATE.replacementReason("5000000000")).isPresent();
    }

    @Test
    void aRateOfOneIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LEASE_EXPIRY_RATE.parse("1"))
                .withMessageContaining("at least 2");
    }
}
