package io.kvorum.state.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CheckpointScheduleTest {
    private static final long INTERVAL_BYTES = 64L << 20;

    @Test
    void checkpointsOfAMillionPodsAddLessThanATenthToTheBytesWritten() {
        long checkpointBytes = 60L << 20;

        assertThat(bytesUntilDue(checkpointBytes, 12_000)).isBetween(10 * checkpointBytes, 1L << 30);
    }

    @Test
    void hugeValuesDoNotPostponeACheckpointBeyondAGibibyte() {
        assertThat(bytesUntilDue(60L << 20, 1 << 20)).isEqualTo(1L << 30);
    }

    @Test
    void smallValuesKeepTheInterval() {
        assertThat(bytesUntilDue(60L << 20, 256)).isEqualTo(INTERVAL_BYTES / 2);
    }

    private static long bytesUntilDue(long checkpointBytes, int rowBytes) {
        CheckpointSchedule schedule = new CheckpointSchedule();
        schedule.endFull(checkpointBytes);
        long written = 0;
        for (; !schedule.isDue(INTERVAL_BYTES, 0, 1); written += rowBytes) {
            schedule.noteRow(rowBytes);
        }
        return written;
    }
}
