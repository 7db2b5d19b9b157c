package io.kvorum.transport.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.runtime.Clock;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cost of one frame must not grow with the number of open streams. */
final class StreamTableTest {
    private final StreamTable<String> table = new StreamTable<>();

    @Test
    void idsWithEqualLowBitsDoNotCollide() {
        long slots = IntStream.range(0, 1 << 15)
                .map(i -> table.key(i << 16 | 1) & 0xffff)
                .distinct()
                .count();
        assertThat(slots).isEqualTo(1 << 15);
    }

    @Test
    void aLargeTableShrinksWhenItsLastStreamCloses() {
        IntStream.range(0, 5_000).forEach(i -> table.put(2 * i + 1, "stream " + i));
        IntStream.range(1, 5_000).forEach(i -> table.remove(2 * i + 1));
        assertThat(table.snapshot()).containsExactly("stream 0");
        assertThat(table.peak()).isEqualTo(5_000);
        table.remove(1);
        assertThat(table.peak()).isZero();
    }

    @Test
    void callsWithShortTimeoutsDoNotEachCauseAScan() {
        IntStream.range(0, 5_000).forEach(i -> table.put(2 * i + 1, "stream"));
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        CountingClock clock = new CountingClock();
        Deadlines deadlines = new Deadlines(table, channel.eventLoop(), clock);
        int scans = 0;
        for (int call = 0; call < 1_000; call++) {
            deadlines.add(1);
            clock.now += 100_000;
            channel.advanceTimeBy(100, TimeUnit.MICROSECONDS);
            int before = clock.readings;
            channel.runScheduledPendingTasks();
            scans += clock.readings - before;
        }
        assertThat(scans).as("in 100 ms, with a pause of 10 ms after each").isEqualTo(10);
    }

    private static final class CountingClock implements Clock {
        long now;
        int readings;

        @Override
        public long nanoseconds() {
            readings++;
            return now;
        }

        @Override
        public long wallMilliseconds() {
            return TimeUnit.NANOSECONDS.toMillis(now);
        }
    }
}
