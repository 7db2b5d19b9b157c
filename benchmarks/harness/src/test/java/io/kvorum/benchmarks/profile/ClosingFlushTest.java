package io.kvorum.benchmarks.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ClosingFlushTest {
    private static final ServerCounters START = counters(0, 0, 0, 0);

    private static ServerCounters counters(double begun, double completed, double flushSeconds, double cpuSeconds) {
        String series = "kvorum_storage_call_duration_seconds_%s{method=\"%s\"}";
        return new ServerCounters(
                Map.of(
                        series.formatted("count", "flush_call"),
                        begun,
                        series.formatted("count", "flush"),
                        completed,
                        series.formatted("sum", "flush"),
                        flushSeconds),
                cpuSeconds,
                0,
                0);
    }

    /** The workload has completed 1,000 operations in two seconds. */
    private static Profile charge(ServerCounters end, ServerCounters... later) throws InterruptedException {
        Iterator<ServerCounters> readings = List.of(later).iterator();
        Profile charged = ClosingFlush.charge(new Profile(1_000, 2, end.since(START)), end, readings::next, () -> {});
        assertThat(readings).isExhausted();
        return charged;
    }

    @Test
    void theFlushIsChargedButNotTheWaitForIt() throws InterruptedException {
        Profile charged =
                charge(counters(0, 0, 0, 3), counters(0, 0, 0, 10), counters(1, 0, 0, 10.5), counters(1, 1, 0.5, 11));

        assertThat(charged.rate()).isEqualTo(400);
        assertThat(charged.cpuMicros()).isEqualTo(4_000);
        assertThat(charged.calls(Method.FLUSH)).isEqualTo(1);
    }

    @Test
    void aFlushThatBeganDuringTheWorkloadLacksItsLastWrites() throws InterruptedException {
        assertThat(charge(counters(1, 0, 0, 0), counters(1, 1, 1, 0), counters(2, 2, 2, 0))
                        .calls(Method.FLUSH))
                .isEqualTo(2);
    }

    @Test
    void everyMemberMustHaveFlushed() throws InterruptedException {
        assertThat(charge(START, counters(2 / 3.0, 2 / 3.0, 0, 0), counters(1, 1, 0.5, 0))
                        .seconds())
                .isEqualTo(2.5);
    }

    @Test
    void aServerWithoutMetricsIsNotAwaited() throws InterruptedException {
        assertThat(charge(new ServerCounters(Map.of(), 1, 0, 0)).seconds()).isEqualTo(2);
    }
}
