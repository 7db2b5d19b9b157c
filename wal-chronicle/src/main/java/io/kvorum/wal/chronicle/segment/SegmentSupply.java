package io.kvorum.wal.chronicle.segment;

import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFullException;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.spi.wal.SpaceState;
import io.kvorum.spi.wal.WalFailedException;
import io.kvorum.spi.wal.WalFullException;
import io.kvorum.wal.chronicle.file.LackOfSpace;
import io.kvorum.wal.chronicle.file.SegmentAppender;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one spare segment ready and clears away what is no longer used, on a lane of its own.
 *
 * <p>When the writer needs a segment and there is none, it makes one itself unless the lane is just making it: so nobody
 * waits for a lane that might share his thread. Lack of space is announced as soon as the spare cannot be made, while
 * the segment in use has room, and making it is tried again until it succeeds.
 */
public final class SegmentSupply implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentSupply.class);
    private static final int LANE_CAPACITY = 64;
    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    /** After a start the disk belongs to the first requests for a while. */
    private static final Duration SPARE_DELAY = Duration.ofMillis(500);

    private static final long BULK_RECORD_BYTES = 1L << 10;
    private static final long BULK_SYNC_BYTES = 16L << 10;

    private final SegmentMaker maker;
    private final SegmentSizes sizes;
    private final Volume files;
    private final Path log;
    private final LogSpace space;
    private final NodeRuntime runtime;
    private final Lane lane;
    private final Signal work;
    private final Metrics.Counter failures;

    /** Bounded by the number of segments: each gets in once. */
    private final Queue<Segment> released = new ConcurrentLinkedQueue<>();

    /** Bounded likewise. */
    private final Queue<SegmentAppender> retired = new ConcurrentLinkedQueue<>();

    /** The lane and a writer who needs the space now take turns. */
    private final Object deleting = new Object();

    // Guarded by this
    private PreparedSegment spare;
    private boolean making;
    private boolean wanted;
    private boolean retryPending;
    private boolean firstMade;
    private boolean closed;

    public SegmentSupply(
            SegmentMaker maker, SegmentSizes sizes, Volume files, Path log, LogSpace space, NodeRuntime runtime) {
        this.maker = maker;
        this.sizes = sizes;
        this.files = files;
        this.log = log;
        this.space = space;
        this.runtime = runtime;
        this.lane = runtime.lane("wal-prepare", LANE_CAPACITY);
        this.work = lane.signal(this::work);
        this.failures = runtime.metrics()
                .counter(
                        "kvorum_wal_segment_failures_total",
                        "Number of failed attempts to prepare a write-ahead log segment.");
    }

    /**
     * Adapts the next segments to how the last one was filled. Preallocation writes every byte twice in order to make syncs faster, which
     * does not pay when large records arrive in large batches. Any thread.
     */
    public void noteFilled(long bytes, long records, long syncs) {
        maker.expectBulkWrites(bytes >= records * BULK_RECORD_BYTES && bytes >= syncs * BULK_SYNC_BYTES);
    }

    /** Asks for a spare now. Any thread. */
    public void request() {
        synchronized (this) {
            wanted = true;
        }
        work.raise();
    }

    /**
     * Asks for a spare now, and announces at once if there is no space for one (WAL-8): the lane may come too late for
     * that when it is kept from its thread. The writer's thread; costs one look at the file system.
     */
    public void requestOrAnnounceLack() {
        long bytes;
        synchronized (this) {
            if (spare != null) {
                return;
            }
            bytes = nextBytes();
        }
        request();
        try {
            maker.requireSpace(bytes);
        } catch (IOException lack) {
            failed(lack);
        }
    }

    /** Asks for a spare when the first requests after a start have been served. */
    public void requestSoon() {
        runtime.schedule(lane, SPARE_DELAY, this::request);
    }

    /**
     * A segment to use next. The writer's thread; takes as long as preallocation if there is no spare.
     *
     * @throws WalFullException if there is no space for it
     * @throws WalFailedException if it cannot be made for another reason
     */
    public PreparedSegment take() {
        long bytes;
        synchronized (this) {
            awaitMaking();
            if (spare != null) {
                PreparedSegment taken = spare;
                spare = null;
                return taken;
            }
            making = true;
            bytes = nextBytes();
        }
        try {
            deleteReleased();
            PreparedSegment made = maker.make(bytes);
            space.reportSegments(SpaceState.OK);
            synchronized (this) {
                firstMade = true;
            }
            return made;
        } catch (Throwable failure) {
            failed(failure);
            if (LackOfSpace.isBehind(failure)) {
                throw new WalFullException(failure.getMessage());
            }
            throw new WalFailedException("cannot prepare a log segment in " + log + ": " + failure, failure);
        } finally {
            made(null);
        }
    }

    /** Takes a segment back that could not be begun; there is no other spare, as its taker is the only one. */
    public void giveBack(PreparedSegment unused) {
        PreparedSegment surplus;
        synchronized (this) {
            surplus = spare;
            spare = unused;
        }
        if (surplus != null) {
            maker.remove(surplus);
        }
    }

    /** Deletes a segment that was taken out of the log, in the background. */
    public void discard(Segment segment) {
        released.add(segment);
        segment.letGo();
        work.raise();
    }

    /** Closes an appender that is not used any more, in the background. */
    public void retire(SegmentAppender appender) {
        retired.add(appender);
        work.raise();
    }

    private void work() {
        closeRetired();
        if (deleteReleased()) {
            request();
        }
        makeSpare();
    }

    private void makeSpare() {
        long bytes;
        boolean ready;
        synchronized (this) {
            if (!wanted || making || closed) {
                return;
            }
            ready = spare != null;
            wanted = !ready;
            making = !ready;
            bytes = nextBytes();
        }
        if (ready) {
            // It was finished while the writer looked for space, found none and said so
            space.reportSegments(SpaceState.OK);
            return;
        }
        PreparedSegment made = null;
        try {
            made = maker.make(bytes);
            space.reportSegments(SpaceState.OK);
        } catch (Throwable failure) {
            failed(failure);
        } finally {
            made(made);
        }
    }

    private synchronized long nextBytes() {
        return firstMade ? sizes.segmentBytes() : sizes.firstSegmentBytes();
    }

    private synchronized void made(PreparedSegment made) {
        making = false;
        if (made != null) {
            spare = made;
            wanted = false;
            firstMade = true;
        }
        notifyAll();
    }

    private void failed(Throwable failure) {
        failures.increment();
        if (space.reportSegments(SpaceState.LOW)) {
            if (failure instanceof VolumeFullException) {
                LOG.warn("cannot prepare a log segment: {}; free some space on that disk", failure.getMessage());
            } else {
                LOG.warn("cannot prepare a log segment in {}; retrying until it succeeds", log, failure);
            }
        }
        synchronized (this) {
            if (retryPending || closed) {
                return;
            }
            retryPending = true;
        }
        runtime.schedule(lane, RETRY_DELAY, () -> {
            synchronized (this) {
                retryPending = false;
            }
            request();
        });
    }

    private boolean deleteReleased() {
        boolean any = false;
        synchronized (deleting) {
            // One at a time and in order, each durable before the next: a crash must never leave a hole
            for (Segment segment = released.peek(); segment != null && delete(segment); segment = released.peek()) {
                released.remove();
                any = true;
            }
        }
        return any;
    }

    /** Windows cannot delete a segment that a reader or its appender has open. */
    private boolean delete(Segment segment) {
        if (!segment.isClosed()) {
            runtime.schedule(lane, RETRY_DELAY, work::raise);
            return false;
        }
        closeRetired();
        try {
            Volumes.deleteRecursively(files, segment.directory());
            files.syncDirectory(log);
            return true;
        } catch (IOException failure) {
            LOG.warn("cannot delete released segment {}; the next release retries", segment, failure);
            return false;
        }
    }

    private void closeRetired() {
        synchronized (deleting) {
            for (SegmentAppender appender = retired.poll(); appender != null; appender = retired.poll()) {
                closeQuietly(appender);
            }
        }
    }

    /** Chronicle has nothing left to write: all that closing can fail at is giving memory back. */
    public static void closeQuietly(SegmentAppender appender) {
        try {
            appender.close();
        } catch (RuntimeException failure) {
            LOG.warn("cannot close the queue of a segment", failure);
        }
    }

    private synchronized void awaitMaking() {
        boolean interrupted = false;
        while (making) {
            try {
                wait();
            } catch (InterruptedException later) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the segment that is just being made and for those that are being deleted, and deletes the spare. */
    @Override
    public void close() {
        PreparedSegment unused;
        synchronized (this) {
            closed = true;
            awaitMaking();
            unused = spare;
            spare = null;
        }
        closeRetired();
        // Whoever opens the directory next must not find a segment that goes while he looks
        synchronized (deleting) {
            released.clear();
        }
        if (unused != null) {
            maker.remove(unused);
        }
    }
}
