package io.kvorum.e2e.examples.segments;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.volume.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** A file of records, each with a checksum, its length and its type. */
final class Segment {
    private static final int HEADER_BYTES = 9;

    final long firstLsn;
    final VolumeFile file;
    final List<Long> positions = new ArrayList<>();
    long end;

    Segment(long firstLsn, VolumeFile file) {
        this.firstLsn = firstLsn;
        this.file = file;
    }

    long nextLsn() {
        return firstLsn + positions.size();
    }

    void append(byte type, Bytes[] payload, int length) throws IOException {
        ByteBuffer record = ByteBuffer.allocate(HEADER_BYTES + length)
                .putInt(0)
                .putInt(length)
                .put(type);
        for (Bytes part : payload) {
            record.put(part.toByteBuffer());
        }
        file.write(record.putInt(0, checksum(record, nextLsn())).flip(), end);
        accept(length);
    }

    void accept(int length) {
        positions.add(end);
        end += HEADER_BYTES + length;
    }

    /** The type and the payload, or null if there is no valid record. */
    @Nullable
    ByteBuffer read(long position, long lsn) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        int length = file.read(header, position) ? header.getInt(4) : -1;
        if (length < 0 || length > file.length() - position - HEADER_BYTES) {
            return null;
        }
        ByteBuffer record = ByteBuffer.allocate(HEADER_BYTES + length);
        file.read(record, position);
        return record.getInt(0) == checksum(record, lsn) ? record.position(HEADER_BYTES - 1) : null;
    }

    private static int checksum(ByteBuffer record, long lsn) {
        CRC32C checksum = new CRC32C();
        checksum.update(record.slice(4, record.capacity() - 4));
        return (int) (checksum.getValue() ^ lsn);
    }
}
