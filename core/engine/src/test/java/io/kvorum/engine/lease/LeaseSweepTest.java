package io.kvorum.engine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class LeaseSweepTest {
    private static final long LOW = 1L << 60;
    private static final long MIDDLE = 2L << 60;
    private static final long HIGH = 3L << 60;

    private final LeaseSweep sweep = new LeaseSweep();

    private void add(long... ids) {
        LongStream.of(ids).forEach(id -> sweep.add(new TimedLease(id, 1, 0)));
    }

    private long[] remove(int count) {
        return LongStream.range(0, count).map(i -> sweep.remove().id()).toArray();
    }

    @Test
    void leasesLeaveInTheOrderOfTheirRows() {
        add(-1, HIGH, LOW, MIDDLE);
        assertThat(remove(4)).containsExactly(LOW, MIDDLE, HIGH, -1);
        assertThat(sweep.poll()).isNull();
        assertThat(sweep.size()).isZero();
    }

    @Test
    void newLeasesAtOrBehindThePositionWaitForTheNextPass() {
        add(MIDDLE, MIDDLE + 1, HIGH);
        assertThat(remove(1)).containsExactly(MIDDLE);
        add(MIDDLE + 2, LOW);
        assertThat(sweep).extracting(TimedLease::id).containsExactlyInAnyOrder(MIDDLE + 1, HIGH, LOW, MIDDLE + 2);
        assertThat(remove(4)).containsExactly(MIDDLE + 1, HIGH, LOW, MIDDLE + 2);
    }
}
