package io.kvorum.tck;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeDecorator;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFileDecorator;
import io.kvorum.spi.volume.VolumeFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The local file system with faults that a test enables. Any thread. Experimental until a third-party plug-in's tests use it. */
@Experimental
public class FaultyVolume extends VolumeDecorator {
    private long writtenBytes;
    private long failingByte = Long.MAX_VALUE;
    private long freeBytes = Long.MAX_VALUE;
    private boolean failNextSync;
    private Predicate<Thread> affected = thread -> true;

    private final Map<Thread, Runnable> afterSync = new ConcurrentHashMap<>();
    private final Map<Path, Long> unsyncedBytes = new HashMap<>();
    private long syncedBytes;

    public FaultyVolume() {
        super(Volume.local());
    }

    /** Restricts failed writes and syncs to the calling thread, so that background work does not consume them. */
    public synchronized void affectOnlyThisThread() {
        affected = Thread.currentThread()::equals;
    }

    /** Makes one write fail part-way, when {@code bytes} more have been written. */
    public synchronized void failWriteAfter(long bytes) {
        failingByte = writtenBytes + bytes;
    }

    public synchronized void failNextSync() {
        failNextSync = true;
    }

    /** Limits how much the files may grow from now on; {@link Long#MAX_VALUE} lifts the limit. */
    public synchronized void setFreeBytes(long bytes) {
        freeBytes = bytes;
    }

    public synchronized long writtenBytes() {
        return writtenBytes;
    }

    /** The part of the written bytes that a later sync of their file has covered. */
    public synchronized long syncedBytes() {
        return syncedBytes;
    }

    /** Runs an action when the calling thread's next sync has done its work, and before it returns. */
    public void beforeNextSyncReturns(Runnable action) {
        afterSync.put(Thread.currentThread(), action);
    }

    @Override
    public synchronized long usableBytes(Path path) {
        return freeBytes;
    }

    @Override
    protected Volume checked() throws IOException {
        LaneHolder.pausePoint();
        return volume;
    }

    @Override
    public VolumeFile open(Path path, Mode mode) throws IOException {
        return new VolumeFileDecorator(super.open(path, mode)) {
            @Override
            public void write(ByteBuffer source, long position) throws IOException {
                FaultyVolume.this.write(path, file, source, position);
            }

            @Override
            public void sync() throws IOException {
                LaneHolder.pausePoint();
                beforeSync(path);
                file.sync();
                Runnable action = afterSync.remove(Thread.currentThread());
                if (action != null) {
                    action.run();
                }
            }
        };
    }

    /** Performs every write; an override can add faults. */
    protected synchronized void write(Path path, VolumeFile file, ByteBuffer source, long position) throws IOException {
        long growth = Math.max(0, position + source.remaining() - file.length());
        if (growth > freeBytes) {
            throw new VolumeFullException(path + ": No space left on device");
        }
        long allowed = Math.max(0, failingByte - writtenBytes);
        if (source.remaining() > allowed && affected.test(Thread.currentThread())) {
            failingByte = Long.MAX_VALUE;
            file.write(source.slice(source.position(), (int) allowed), position);
            throw new IOException("Input/output error");
        }
        freeBytes -= growth;
        writtenBytes += source.remaining();
        unsyncedBytes.merge(path, (long) source.remaining(), Long::sum);
        file.write(source, position);
    }

    private synchronized void beforeSync(Path path) throws IOException {
        if (failNextSync && affected.test(Thread.currentThread())) {
            failNextSync = false;
            throw new IOException("Input/output error");
        }
        syncedBytes += Objects.requireNonNullElse(unsyncedBytes.remove(path), 0L);
    }
}
