package io.kvorum.replication.driver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SnapshotRateTest {
    private final SnapshotRate rate = new SnapshotRate();
    private long lastIndex;

    @Test
    void writesThatAreAppliedWithinOneSampleLeaveTheMaximum() {
        sample(20, 100);

        assertThat(rate.bytesPerSecond()).isEqualTo(SnapshotRate.BYTES_PER_SECOND_MAX);
    }

    @Test
    void slowWritesHalveTheRateDownToTheMinimumAndItRecovers() {
        sample(20, 0);

        sample(1, 101);
        assertThat(rate.bytesPerSecond()).isEqualTo(SnapshotRate.BYTES_PER_SECOND_MAX / 2);
        sample(20, 101);
        assertThat(rate.bytesPerSecond()).isEqualTo(SnapshotRate.BYTES_PER_SECOND_MIN);
        sample(10, 0);
        assertThat(rate.bytesPerSecond()).isEqualTo(SnapshotRate.BYTES_PER_SECOND_MAX);
    }

    /** Each sample follows 100 new entries. */
    private void sample(int times, int unapplied) {
        for (int i = 0; i < times; i++) {
            lastIndex += 100;
            rate.sample(lastIndex, lastIndex - unapplied);
        }
    }
}
