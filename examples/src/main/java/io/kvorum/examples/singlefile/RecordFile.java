package io.kvorum.examples.singlefile;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFullException;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.spi.wal.WalCorruptionException;
import io.kvorum.spi.wal.WalFailedException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.zip.CRC32C;

/**
 * The file {@code records} holds for each record a checksum, the payload's length, the LSN, the type and the payload. The file
 * {@code synced} holds an LSN that is known to be durable, which distinguishes corruption from a torn tail (WAL-5).
 */
final class RecordFile implements AutoCloseable {
    private static final int HEADER_BYTES = 4 + 4 + 8 + 1;
    private static final long ROOM_BYTES = 64L << 20;

    private final Path path;
    private final Volume volume;
    private final Deque<Closeable> opened = new ArrayDeque<>();
    private final VolumeFile records;
    private final VolumeFile synced;

    RecordFile(Volume volume, Path directory) {
        this.volume = volume;
        path = directory.resolve("records");
        try {
            Volumes.createDirectoryDurably(volume, directory);
            opened.push(volume.lock(directory.resolve("lock"), false)); // WAL-1
            if (!volume.exists(directory.resolve("synced"))) {
                Volumes.replace(volume, directory.resolve("synced"), new byte[Long.BYTES]);
            }
            synced = volume.open(directory.resolve("synced"), Volume.Mode.WRITE);
            opened.push(synced);
            records = volume.open(path, Volume.Mode.CREATE);
            opened.push(records);
            volume.syncDirectory(directory);
        } catch (IOException failure) {
            close();
            throw new ComponentException("cannot open " + path + ": " + failure, failure);
        }
    }

    record Found(long lsn, byte type, ByteBuffer payload) {}

    interface FoundVisitor {
        void found(long position, Found record);
    }

    /** Shows the longest sound beginning (WAL-4), cuts off a torn tail (WAL-5) and syncs the rest (WAL-6). */
    long recover(FoundVisitor visitor) {
        try {
            long position = 0;
            long lsn = 1;
            for (Found found = tryRead(position, lsn); found != null; found = tryRead(position, lsn)) {
                long next = position + HEADER_BYTES + found.payload().remaining();
                visitor.found(position, found); // moves through the payload
                position = next;
                lsn++;
            }
            ByteBuffer mark = ByteBuffer.allocate(Long.BYTES);
            synced.read(mark, 0);
            if (lsn <= mark.getLong(0)) {
                throw new WalCorruptionException(path + " is damaged at byte " + position, null);
            }
            records.truncate(position);
            sync(lsn - 1);
            return position;
        } catch (IOException failure) {
            throw new WalFailedException("cannot read " + path, failure);
        }
    }

    Found read(long position, long lsn) {
        try {
            Found found = tryRead(position, lsn);
            if (found == null) {
                throw new WalCorruptionException(path + " is damaged at byte " + position, null);
            }
            return found;
        } catch (IOException failure) {
            throw new WalFailedException("cannot read " + path, failure);
        }
    }

    /** The record at a place, or null if there is no sound one. */
    private Found tryRead(long position, long lsn) throws IOException {
        ByteBuffer header = read(position, HEADER_BYTES);
        if (header.remaining() < HEADER_BYTES) {
            return null;
        }
        int checksum = header.getInt();
        int length = header.getInt();
        if (header.getLong() != lsn || length < 0 || length > records.length() - position - HEADER_BYTES) {
            return null;
        }
        byte type = header.get();
        ByteBuffer payload = read(position + HEADER_BYTES, length);
        boolean sound = checksum == checksum(header.position(4).slice(), payload.duplicate());
        return sound ? new Found(lsn, type, payload.asReadOnlyBuffer()) : null;
    }

    private ByteBuffer read(long position, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(length);
        records.read(buffer, position);
        return buffer.flip();
    }

    /** Returns the position after the new record. */
    long write(long position, long lsn, byte type, Bytes... payload) throws IOException {
        int length = 0;
        for (Bytes part : payload) {
            length += part.length();
        }
        ByteBuffer record = ByteBuffer.allocate(HEADER_BYTES + length);
        record.putInt(0).putInt(length).putLong(lsn).put(type);
        for (Bytes part : payload) {
            record.put(part.toByteBuffer());
        }
        record.flip();
        record.putInt(0, checksum(record.duplicate().position(4)));
        try {
            records.write(record, position);
        } catch (VolumeFullException full) {
            records.truncate(position);
            throw full;
        }
        return position + record.limit();
    }

    private static int checksum(ByteBuffer... parts) {
        CRC32C checksum = new CRC32C();
        for (ByteBuffer part : parts) {
            checksum.update(part);
        }
        return (int) checksum.getValue();
    }

    void sync(long lsn) throws IOException {
        records.sync();
        // The mark needs no sync: an older value is still true.
        synced.write(ByteBuffer.allocate(Long.BYTES).putLong(0, lsn), 0);
    }

    /** Enough for a while: with less, clients' writes are to be refused (WAL-8). */
    boolean isRoomy() {
        return volume.usableBytes(path) > ROOM_BYTES;
    }

    @Override
    public void close() {
        try {
            while (!opened.isEmpty()) {
                opened.pop().close();
            }
        } catch (IOException failure) {
            throw new WalFailedException("cannot close " + path, failure);
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
