package io.kvorum.engine.watch;

import io.kvorum.engine.watch.delivery.WatchLimits;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.state.mvcc.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads that run as one task, so that thousands of small ones need few switches between lanes. Belongs to the watch lane, except while it
 * runs.
 */
final class CatchUpRound {
    /** The responses are sent only after the round, and a round on the watch lane holds up the fan-out. */
    private static final Duration TIME_MAX = Duration.ofMillis(10);

    private final List<SharedRead> reads = new ArrayList<>();
    private int done;

    void add(SharedRead read) {
        reads.add(read);
    }

    boolean isEmpty() {
        return reads.isEmpty();
    }

    /** Runs the first read, and more of them while there is time and memory. May block for the disk. */
    void run(History history, WatchLimits limits, Clock clock) {
        long start = clock.nanoseconds();
        long bytes = 0;
        do {
            bytes += reads.get(done++).run(history, limits.fragmentBytes());
        } while (done < reads.size()
                && bytes < limits.catchUpBytesMax()
                && clock.nanoseconds() - start < TIME_MAX.toNanos());
    }

    /** Returns the reads that have run, and gives the watchers of the others back to the queue. */
    List<SharedRead> finish(CatchUpQueue queue) {
        for (int i = reads.size() - 1; i >= done; i--) {
            queue.putBack(reads.get(i).watchers());
        }
        return reads.subList(0, done);
    }
}
