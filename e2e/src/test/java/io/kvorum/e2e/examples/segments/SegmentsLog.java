package io.kvorum.e2e.examples.segments;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.spi.wal.RecordVisitor;
import io.kvorum.spi.wal.SpaceState;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalCorruptionException;
import io.kvorum.spi.wal.WalFailedException;
import io.kvorum.spi.wal.WalLimits;
import io.kvorum.spi.wal.WriteAheadLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Segments are named after their first LSN. The file {@code first} names the oldest one, and {@code synced} holds a durable LSN. A lane
 * deletes released segments.
 */
final class SegmentsLog implements WriteAheadLog {
    private static final int RECORD_BYTES_MAX = 4 << 20;

    private final WalContext context;
    private final Volume volume;
    private final Path directory;
    private final long segmentBytes;
    private final TreeMap<Long, Segment> segments = new TreeMap<>();
    private final List<Segment> unsynced = new ArrayList<>();
    private @Nullable Closeable lock;
    private @Nullable Thread writer;
    private boolean created;
    private boolean unusable;
    private long durableLsn;
    private long released;

    SegmentsLog(WalContext context, long segmentBytes, RecordVisitor replay) {
        this.context = context;
        this.volume = context.volume();
        this.directory = context.directory();
        this.segmentBytes = segmentBytes;
        try {
            Volumes.createDirectoryDurably(volume, directory);
            lock = volume.lock(directory.resolve("lock"), false);
            recover(replay);
        } catch (IOException | RuntimeException failure) {
            close();
            throw failure instanceof RuntimeException own
                    ? own
                    : new ComponentException("cannot open the log", failure);
        }
    }

    private void recover(RecordVisitor replay) throws IOException {
        volume.syncDirectory(directory);
        long first = Math.max(1, number("first"));
        long next = first;
        for (String name : volume.list(directory).stream().sorted().toList()) {
            if (name.equals(path(next).getFileName().toString())) {
                next = replay(open(next), replay);
            }
        }
        if (next <= number("synced")) {
            throw new WalCorruptionException(directory + " is damaged at LSN " + next, null);
        }
        for (String name : volume.list(directory)) {
            if (name.startsWith("segment-") && !segments.containsKey(Long.parseLong(name.substring(8)))) {
                volume.delete(directory.resolve(name));
            }
        }
        if (segments.isEmpty()) {
            open(first);
        }
        created = true;
        sync();
    }

    private long replay(Segment segment, RecordVisitor replay) throws IOException {
        for (ByteBuffer record; (record = segment.read(segment.end, segment.nextLsn())) != null; ) {
            segment.accept(record.remaining() - 1);
            replay.record(segment.nextLsn() - 1, record.get(), record);
        }
        if (segment.nextLsn() > number("synced")) {
            segment.file.truncate(segment.end);
        }
        return segment.nextLsn();
    }

    private long number(String name) throws IOException {
        byte[] content =
                volume.exists(directory.resolve(name)) ? Volumes.read(volume, directory.resolve(name)) : new byte[0];
        return content.length < Long.BYTES ? 0 : ByteBuffer.wrap(content).getLong();
    }

    private Path path(long firstLsn) {
        return directory.resolve("segment-" + (1_000_000_000_000L + firstLsn + "").substring(1));
    }

    private Segment open(long firstLsn) throws IOException {
        Segment segment = new Segment(firstLsn, volume.open(path(firstLsn), Volume.Mode.CREATE));
        segments.put(firstLsn, segment);
        unsynced.add(segment);
        return segment;
    }

    private Segment last() {
        return segments.lastEntry().getValue();
    }

    @Override
    public synchronized long append(byte type, Bytes... payload) {
        requireUsable();
        writer = writer == null ? Thread.currentThread() : writer;
        if (!writer.equals(Thread.currentThread())) {
            throw new IllegalStateException("a second thread appends");
        }
        int length = List.of(payload).stream().mapToInt(Bytes::length).sum();
        if (length > RECORD_BYTES_MAX) {
            throw new IllegalArgumentException("the record is too large");
        }
        try {
            if (last().end >= segmentBytes) {
                open(last().nextLsn());
                created = true; // for the next sync
            }
            last().append(type, payload, length);
            return appendedLsn();
        } catch (IOException failure) {
            throw fail(failure);
        }
    }

    @Override
    public synchronized long sync() {
        requireUsable();
        try (VolumeFile mark = volume.open(directory.resolve("synced"), Volume.Mode.CREATE)) {
            for (Segment segment : unsynced) {
                segment.file.sync();
            }
            if (created) {
                volume.syncDirectory(directory);
            }
            mark.write(ByteBuffer.allocate(Long.BYTES).putLong(0, appendedLsn()), 0);
        } catch (IOException failure) {
            throw fail(failure);
        }
        created = false;
        unsynced.retainAll(List.of(last()));
        durableLsn = appendedLsn();
        return durableLsn;
    }

    @Override
    public synchronized int read(long fromLsn, int maxRecords, long maxBytes, RecordVisitor visitor) {
        requireUsable();
        if (fromLsn < firstLsn()) {
            throw new IllegalArgumentException("LSN " + fromLsn + " was released");
        }
        int count = 0;
        for (long lsn = fromLsn, bytes = 0; lsn <= appendedLsn() && count < maxRecords; lsn++, count++) {
            ByteBuffer record = read(segments.floorEntry(lsn).getValue(), lsn);
            bytes += record.remaining() - 1;
            if (count > 0 && bytes > maxBytes) {
                break;
            }
            visitor.record(lsn, record.get(), record);
        }
        return count;
    }

    private ByteBuffer read(Segment segment, long lsn) {
        try {
            ByteBuffer record = segment.read(segment.positions.get((int) (lsn - segment.firstLsn)), lsn);
            if (record == null) {
                throw new WalCorruptionException(directory + " is damaged at LSN " + lsn, null);
            }
            return record;
        } catch (IOException failure) {
            throw fail(failure);
        }
    }

    @Override
    public synchronized void releaseBefore(long lsn) {
        released = Math.max(released, Math.min(lsn, durableLsn));
        context.runtime().lane("segments", 1).offer(this::deleteReleased);
    }

    private synchronized void deleteReleased() {
        Long first = unusable ? null : segments.floorKey(released);
        if (first == null || first == firstLsn()) {
            return;
        }
        try {
            Path draft = directory.resolve("first.draft");
            Volumes.write(
                    volume,
                    draft,
                    ByteBuffer.allocate(Long.BYTES).putLong(first).array());
            Volumes.renameDurably(volume, draft, directory.resolve("first"));
            deleteBefore(first);
        } catch (IOException failure) {
            throw fail(failure);
        }
    }

    private void deleteBefore(long first) throws IOException {
        while (firstLsn() < first) {
            Segment oldest = segments.pollFirstEntry().getValue();
            oldest.file.close();
            volume.delete(path(oldest.firstLsn));
        }
    }

    @Override
    public synchronized long firstLsn() {
        return segments.firstKey();
    }

    @Override
    public synchronized long appendedLsn() {
        return last().nextLsn() - 1;
    }

    @Override
    public synchronized long durableLsn() {
        return durableLsn;
    }

    @Override
    public WalLimits limits() {
        return new WalLimits(RECORD_BYTES_MAX, true);
    }

    @Override
    public void onSpace(Consumer<SpaceState> listener) {
        listener.accept(SpaceState.OK);
    }

    @Override
    public synchronized void close() {
        unusable = true;
        try (Closeable unused = lock) {
            lock = null;
            for (Segment segment : segments.values()) {
                segment.file.close();
            }
        } catch (IOException failure) {
            throw fail(failure);
        }
    }

    private void requireUsable() {
        if (unusable) {
            throw new WalFailedException("the log is closed or has failed", null);
        }
    }

    private WalFailedException fail(IOException cause) {
        unusable = true;
        return new WalFailedException("I/O error in " + directory, cause);
    }
}
