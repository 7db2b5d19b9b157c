package io.kvorum.server.directory;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeLockedException;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Keeps other members and tools out of a data directory. */
record DirectoryLock(Closeable lock) implements AutoCloseable {
    static final DirectoryLock NONE = new DirectoryLock(() -> {});

    /** @param shared admits other readers. It locks nothing if the file is missing, as it may be in a copied directory */
    static DirectoryLock take(Volume volume, Path directory, Path file, boolean shared) throws IOException {
        try {
            return shared && !volume.exists(file) ? NONE : new DirectoryLock(volume.lock(file, shared));
        } catch (VolumeLockedException locked) {
            throw new DirectoryInUseException("data directory " + directory + " is in use by "
                    + holder(locked.processId()) + " first, or choose another directory with --data-dir");
        }
    }

    /** Names the holder, and how to end it. */
    private static String holder(long process) {
        if (process == ProcessHandle.current().pid()) {
            return "process " + process + ", which is this JVM; close the member that holds it";
        }
        // A reader leaves the ID of the last writer in the file.
        boolean known = process > 0 && ProcessHandle.of(process).isPresent();
        return (known ? ProcessName.of(process) : "another process") + "; stop it";
    }

    /** Idempotent. */
    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot release the lock on the data directory", failure);
        }
    }
}
