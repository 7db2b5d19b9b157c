package io.kvorum.storage.rocksdb;

import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageFullException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFullException;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Records the storage's first failure, after which the storage is unusable (STO-9). Any thread. */
final class Health {
    private final NodeRuntime runtime;
    private final Volume volume;
    private final Metrics.Counter damages;
    private final AtomicReference<@Nullable StorageException> failure = new AtomicReference<>();

    Health(NodeRuntime runtime, Volume volume) {
        this.runtime = runtime;
        this.volume = volume;
        this.damages = runtime.metrics()
                .counter("kvorum_storage_damages_total", "Damaged places that were found in the storage's files.");
    }

    /** Rethrows the first failure, if there was one. */
    void require() {
        StorageException failed = failure.get();
        if (failed != null) {
            throw failed instanceof StorageCorruptionException
                    ? new StorageCorruptionException(String.valueOf(failed.getMessage()), failed)
                    : new StorageException(String.valueOf(failed.getMessage()), failed);
        }
    }

    /** RocksDB opens and deletes files by path, so it must not write once the path leads to another volume. */
    void requireDirectoryInPlace() {
        if (!isDirectoryInPlace()) {
            require();
        }
    }

    /** False also records a failure. */
    boolean isDirectoryInPlace() {
        try {
            volume.requireInPlace();
            return true;
        } catch (IOException replaced) {
            fail(new StorageException("cannot use the RocksDB database: " + replaced.getMessage(), replaced));
            return false;
        }
    }

    /** Records a failed RocksDB call, unless it only lacked disk space, and returns the exception to throw. */
    StorageException fail(String what, RocksDBException failed) {
        if (SpaceWait.isLackOfSpace(failed)) {
            return new StorageFullException(what + ": " + failed.getMessage(), failed);
        }
        return fail(exception(what, failed.getStatus(), String.valueOf(failed.getMessage()), failed));
    }

    /** Records a failed file operation, unless it only lacked disk space and may be retried, and returns the exception to throw. */
    StorageException fail(String what, IOException failed) {
        String message = what + ": " + failed;
        return VolumeFullException.isReportedBy(failed)
                ? new StorageFullException(message, failed)
                : fail(new StorageException(message, failed));
    }

    StorageException fail(StorageException failed) {
        failure.compareAndSet(null, failed);
        if (failed instanceof StorageCorruptionException) {
            damages.increment();
            // Halt now: a reader may have found the corruption, and the next storage call could be far off
            runtime.halt(String.valueOf(failed.getMessage()), failed);
        }
        return failed;
    }

    /** Records a background failure and halts the member, because no caller might notice it for a long time. */
    void failInBackground(StorageException failed) {
        fail(failed);
        runtime.halt(String.valueOf(failed.getMessage()), failed);
    }

    /** RocksDB's message already includes the file and the offset. */
    static StorageException exception(
            String what, @Nullable Status status, String message, @Nullable RocksDBException cause) {
        String fullMessage = what + ": " + message;
        return status != null && status.getCode() == Status.Code.Corruption
                ? new StorageCorruptionException(fullMessage, cause)
                : new StorageException(fullMessage, cause);
    }
}
