package io.kvorum.tck.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.wal.SpaceState;
import io.kvorum.spi.wal.WalFullException;
import io.kvorum.spi.wal.WriteAheadLog;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Remembers the last announcement of space; may be told by any thread. */
final class SpaceWatch implements Consumer<SpaceState> {
    private SpaceState state;

    @Override
    public synchronized void accept(SpaceState newState) {
        state = newState;
        notifyAll();
    }

    /** The last announcement; null if there was none. */
    synchronized SpaceState state() {
        return state;
    }

    /** Returns how many appends went well after the lack of space had been announced. */
    int appendUntilFull(WriteAheadLog log, int seconds) throws Exception {
        byte[] random = new byte[1024];
        new SplittableRandom(1).nextBytes(random);
        Bytes kilobyte = Bytes.wrap(random);
        int afterAnnouncement = 0;
        for (int i = 0; i < 10_000; i++) {
            boolean announced = state() == SpaceState.LOW;
            try {
                log.append((byte) 1, kilobyte);
                afterAnnouncement += announced ? 1 : 0;
            } catch (WalFullException full) {
                assertThat(state())
                        .as("low space is reported before the log is full")
                        .isEqualTo(SpaceState.LOW);
                return afterAnnouncement;
            }
            if (i == 5_000) {
                await(SpaceState.LOW, seconds);
            }
        }
        throw new AssertionError("still not full after 10,000 records of 1 KiB");
    }

    synchronized void await(SpaceState expected, int seconds) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (state != expected) {
            long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
            if (left <= 0) {
                throw new AssertionError(
                        "timed out waiting for the space state to change from " + state + " to " + expected);
            }
            wait(left);
        }
    }
}
