package io.kvorum.storage.rocksdb;

import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageFullException;
import io.kvorum.spi.volume.VolumeFullException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retries writes that failed because the disk was full. After a flush or compaction without space, RocksDB keeps its memtables, checks the
 * disk every five seconds, and resumes by itself once one write buffer fits. It then writes new files, so a failed sync is never retried.
 * Thread-safe.
 */
final class SpaceWait {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceWait.class);
    private static final long RETRY_MILLISECONDS = 100;

    private final Path directory;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicInteger waiting = new AtomicInteger();

    SpaceWait(Path directory) {
        this.directory = directory;
    }

    /** Whether RocksDB recovers from this failure when space is freed. A stalled write has the cause only in its message. */
    static boolean isLackOfSpace(RocksDBException failed) {
        Status status = failed.getStatus();
        return status != null
                && (status.getSubCode() == Status.SubCode.NoSpace
                        || (status.getCode() == Status.Code.Incomplete && VolumeFullException.isReportedBy(failed)));
    }

    /** Runs {@code write} until it no longer throws {@link StorageFullException}, or the storage is closed. */
    void retry(Runnable write) {
        if (succeeds(write)) {
            return;
        }
        if (waiting.getAndIncrement() == 0) {
            LOG.warn(
                    "the storage's disk is full; changes stay in memory and in the log until space is freed in {}",
                    directory);
        }
        do {
            pause();
        } while (!succeeds(write));
        if (waiting.decrementAndGet() == 0) {
            LOG.info("the storage's disk has free space again");
        }
    }

    private static boolean succeeds(Runnable write) {
        try {
            write.run();
            return true;
        } catch (StorageFullException full) {
            return false;
        }
    }

    private void pause() {
        try {
            if (!closed.await(RETRY_MILLISECONDS, TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        throw new StorageException("the storage was closed while it waited for disk space in " + directory, null);
    }

    /** Makes waiting writes fail. */
    void close() {
        closed.countDown();
    }
}
