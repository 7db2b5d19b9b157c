package io.kvorum.storage.mapdb;

import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.storage.mapdb.page.Page;
import io.kvorum.storage.mapdb.value.ValueScrub;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Compares the data file and then the value files with their checksums, a little each second and from the front again at the end. Rows that nobody
 * reads for a year would be found damaged when the other members have lost theirs.
 */
final class Scrub {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Between two rounds: a small store would be read as a whole every second, which an idle member need not do. */
    private static final Duration ROUND_PAUSE = Duration.ofSeconds(10);

    private final NodeRuntime runtime;
    private final Lane lane;
    private final long pagesPerTurn;
    private final Supplier<Reading> present;
    private final Metrics.Counter bytes;
    private volatile double done;

    /** Fields of the lane. */
    private Generation scrubbed;

    private long next;
    private ValueScrub values = new ValueScrub();
    private volatile Cancellable timer;
    private volatile boolean closed;

    /** @param present gives the store to look at, held; throws {@link StorageException} when there is none any more */
    Scrub(NodeRuntime runtime, Lane lane, long bytesPerSecond, Supplier<Reading> present) {
        this.runtime = runtime;
        this.lane = lane;
        this.pagesPerTurn = bytesPerSecond + Page.SIZE - 1 >>> Page.SHIFT;
        this.present = present;
        this.bytes = runtime.metrics()
                .counter(
                        "kvorum_storage_scrubbed_bytes_total",
                        "Bytes of rows verified against their checksums by the background scrub.");
        runtime.metrics()
                .gauge(
                        "kvorum_storage_scrub_done_ratio",
                        "Fraction of the data file and the value files that the current scrub pass has verified.",
                        () -> done);
    }

    /** Waits for its next turn; does nothing if the rate is 0. */
    void start() {
        if (pagesPerTurn > 0 && !closed) {
            timer = runtime.schedule(lane, values.isDone() ? ROUND_PAUSE : PAUSE, this::turn);
        }
    }

    private void turn() {
        try (Reading reading = present.get()) {
            look(reading);
        } catch (StorageException over) {
            if (over instanceof StorageCorruptionException || !(over.getCause() instanceof IOException)) {
                return; // The storage is closed or has failed; corruption is reported where it is found.
            }
            LoggerFactory.getLogger(Scrub.class)
                    .warn("the scrub has failed, and starts again later: {}", over.getMessage());
            values = new ValueScrub();
            next = 0;
            timer = runtime.schedule(lane, ROUND_PAUSE, this::turn);
            return;
        }
        start();
    }

    private void look(Reading reading) {
        Generation generation = reading.generation();
        if (generation != scrubbed || values.isDone()) {
            // A rebuild keeps the value files, and may recur before they are all verified
            if (scrubbed == null || generation.values() != scrubbed.values() || values.isDone()) {
                values = new ValueScrub();
            }
            scrubbed = generation;
            next = 0;
        }
        long pages = generation.pageCount();
        long end = Math.min(pages, next + pagesPerTurn);
        long from = next;
        generation.check(from, end);
        bytes.add(end - from << Page.SHIFT);
        next = end;
        if (end == pages) {
            bytes.add(values.advance(generation.values(), reading.values(), pagesPerTurn - (end - from) << Page.SHIFT));
        }
        double total = (pages << Page.SHIFT) + generation.values().fileBytes();
        done = values.isDone() ? 1 : Math.min(1, ((end << Page.SHIFT) + values.verifiedBytes()) / total);
    }

    /** Begins no further turn. Any thread. */
    void close() {
        closed = true;
        Cancellable waiting = timer;
        if (waiting != null) {
            waiting.cancel();
        }
    }
}
