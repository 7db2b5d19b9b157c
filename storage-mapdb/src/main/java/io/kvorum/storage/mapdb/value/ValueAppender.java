package io.kvorum.storage.mapdb.value;

import io.kvorum.spi.volume.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes records on the writer's thread, and syncs them on any other without blocking the writer. */
final class ValueAppender {
    private final ValueDirectory directory;

    /** Held during a sync; taken before this object's monitor. */
    private final Object syncLock = new Object();

    private @Nullable IOException syncFailure;

    // Guarded by this
    private final List<VolumeFile> finished = new ArrayList<>();
    private @Nullable VolumeFile active;
    private int activeNumber;
    private boolean hasNewNames;
    private long unsyncedBytes;

    ValueAppender(ValueDirectory directory) {
        this.directory = directory;
    }

    /** After a failure, the same position may be written again. */
    synchronized void write(int number, long position, ByteBuffer bytes) throws IOException {
        VolumeFile file = active;
        if (file == null || number != activeNumber) {
            finishFile();
            file = directory.openForWriting(number);
            active = file;
            activeNumber = number;
            hasNewNames = true;
        }
        int length = bytes.remaining();
        file.write(bytes, position);
        unsyncedBytes += length;
    }

    /** The next sync closes the file that was written last. */
    synchronized void finishFile() {
        if (active != null) {
            finished.add(active);
            active = null;
        }
    }

    synchronized long unsyncedBytes() {
        return unsyncedBytes;
    }

    /** Makes everything written before the call durable. A failure is permanent, because a second sync could wrongly succeed. */
    void sync() throws IOException {
        synchronized (syncLock) {
            if (syncFailure != null) {
                throw new IOException(syncFailure.getMessage(), syncFailure);
            }
            try {
                syncFiles();
            } catch (IOException failed) {
                syncFailure = failed;
                throw failed;
            }
        }
    }

    private void syncFiles() throws IOException {
        List<VolumeFile> complete;
        VolumeFile growing;
        boolean names;
        synchronized (this) {
            complete = List.copyOf(finished);
            growing = unsyncedBytes > 0 ? active : null;
            names = hasNewNames;
            hasNewNames = false;
            unsyncedBytes = 0;
        }
        for (VolumeFile file : complete) {
            file.sync();
            file.close();
        }
        synchronized (this) {
            finished.removeAll(complete);
        }
        if (growing != null) {
            growing.sync();
        }
        if (names) {
            directory.syncNames();
        }
    }

    /** Closes the files without syncing them. Idempotent. */
    void close() throws IOException {
        synchronized (syncLock) {
            synchronized (this) {
                finishFile();
                hasNewNames = false;
                while (!finished.isEmpty()) {
                    finished.remove(0).close();
                }
            }
        }
    }
}
