package io.kvorum.utl.migrate;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeLockedException;
import io.kvorum.spi.volume.Volumes;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A directory that is written under a temporary name and renamed when it is complete. An incomplete one is deleted, even if SIGINT or
 * SIGTERM terminates the process.
 */
final class NewDirectory implements AutoCloseable {
    private static final int ATTEMPTS = 10;

    private final Volume volume;
    private final Path target;
    private final Path part;
    private final Path lockFile;
    private Closeable lock = () -> {};
    private final Thread hook = new Thread(this::release, "kvorumutl-remove");

    /** @throws ComponentException if the target exists and is not an empty directory, or if another command is writing it */
    NewDirectory(Volume volume, Path target) throws IOException {
        this.volume = volume;
        this.target = target.toAbsolutePath().normalize();
        // Any existing directory with this name is deleted as a leftover, so the name must not collide with a user's.
        this.part = this.target.resolveSibling(this.target.getFileName() + ".kvorumutl-unfinished");
        if (volume.exists(target)
                && !(volume.isDirectory(target) && volume.list(target).isEmpty())) {
            throw new ComponentException(target + " is not empty; choose a new directory");
        }
        this.lockFile = this.target.resolveSibling(this.target.getFileName() + ".kvorumutl-lock");
        Volumes.createDirectoryDurably(volume, Objects.requireNonNull(part.getParent()));
        try {
            this.lock = volume.lock(lockFile, false);
        } catch (VolumeLockedException inUse) {
            throw new ComponentException(
                    "another command is writing " + target + "; wait for it, or choose a new directory", inUse);
        } catch (IOException ignored) {
            // The target may be on a file system without locks.
        }
        remove();
        Volumes.createDirectoryDurably(volume, part);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** The temporary directory to write to. */
    Path path() {
        return part;
    }

    /** Renames the completed directory to the target, durably. Its content must already be durable. */
    void finish() throws IOException {
        volume.delete(target);
        Volumes.renameDurably(volume, part, target);
    }

    private void release() {
        remove();
        try (Closeable unused = lock) {
            volume.delete(lockFile);
        } catch (IOException ignored) {
            // The next command reuses the file.
        }
    }

    /** Retries, so that files that are written concurrently are deleted too. */
    private void remove() {
        for (int i = 0; i < ATTEMPTS && !tryRemove(); i++) {
            Thread.onSpinWait();
        }
    }

    private boolean tryRemove() {
        try {
            Volumes.deleteRecursively(volume, part);
            return true;
        } catch (IOException | UncheckedIOException changed) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            return; // The shutdown hook deletes the directory.
        }
        release();
    }
}
