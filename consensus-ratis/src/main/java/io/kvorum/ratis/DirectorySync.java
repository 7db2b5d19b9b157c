package io.kvorum.ratis;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Syncs the log directory before other members rely on a change in it. Ratis syncs the content of its files, but never the directory: a
 * power loss could undo the rename that stores a term or a vote, or lose a new segment. A failed sync halts the member. Thread-safe.
 */
final class DirectorySync implements AutoCloseable {

    /** @param pin keeps the file's key from being reused by a new segment of the same name */
    private record Segment(Path file, String key, VolumeFile pin) {}

    private final LogDirectory directory;
    private final Volume volume;
    private final NodeRuntime runtime;
    private volatile long syncedTerm = -1;
    // Guarded by this
    private Optional<Segment> syncedSegment = Optional.empty();
    private boolean parentsSynced;
    private boolean failed;

    DirectorySync(LogDirectory directory, Volume volume, NodeRuntime runtime) {
        this.directory = directory;
        this.volume = volume;
        this.runtime = runtime;
    }

    /** Called after Ratis has stored a vote, for this member or for another. */
    void afterVote() {
        sync();
    }

    /** Called after Ratis has stored this term or a later one. Syncs once for each term. */
    void afterTerm(long term) {
        if (term > syncedTerm) {
            synchronized (this) {
                sync();
                syncedTerm = Math.max(syncedTerm, term);
            }
        }
    }

    /** Called on the log writer's thread before Ratis syncs entries. Syncs the directory only if they are in a new segment. */
    synchronized void beforeLogSync() {
        try {
            if (syncedSegment.isPresent() && isInPlace(syncedSegment.get())) {
                return;
            }
            close();
            sync();
            Optional<Path> open = directory.openSegment();
            if (open.isPresent()) {
                syncedSegment = Optional.of(new Segment(
                        open.get(), volume.identity(open.get()), volume.open(open.get(), Volume.Mode.READ)));
            }
        } catch (IOException | UncheckedIOException failure) {
            throw halt(failure);
        }
    }

    private boolean isInPlace(Segment segment) throws IOException {
        return volume.identity(segment.file()).equals(segment.key());
    }

    /** Ratis opens files by path, so it gets no more input once the path leads to another volume. False also halts the member. */
    boolean isDirectoryInPlace() {
        try {
            volume.requireInPlace();
            return true;
        } catch (IOException replaced) {
            runtime.halt(
                    "cannot use the Ratis log: " + replaced.getMessage() + ". Check the disk, then restart the member",
                    replaced);
            return false;
        }
    }

    private synchronized void sync() {
        if (failed) {
            throw new ComponentException("an earlier sync of " + directory.current() + " failed");
        }
        try {
            volume.syncDirectory(directory.current());
            if (!parentsSynced) {
                volume.syncDirectory(directory.group());
                volume.syncDirectory(directory.root());
                parentsSynced = true;
            }
        } catch (ClosedByInterruptException interrupted) {
            // Ratis interrupts its threads when an election is over; the disk has not failed
            throw new ComponentException("interrupted while syncing " + directory.current(), interrupted);
        } catch (IOException failure) {
            throw halt(failure);
        }
    }

    private ComponentException halt(Exception failure) {
        failed = true;
        String message = "cannot sync the Ratis log directory " + directory.current()
                + ". Check the disk, then restart the member";
        runtime.halt(message, failure);
        return new ComponentException(message, failure);
    }

    @Override
    public synchronized void close() {
        Optional<Segment> last = syncedSegment;
        syncedSegment = Optional.empty();
        if (last.isPresent()) {
            try {
                last.get().pin().close();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
