package io.kvorum.storage.mapdb.value;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Verifies the {@link ValueRecord}s of a file that passes by in blocks of any size, without copying them. One thread. */
public final class RecordVerifier {
    private final long fileBytes;
    private final ByteBuffer header = ByteBuffer.allocate(ValueRecord.HEADER_BYTES);
    private final CRC32C crc = new CRC32C();
    private long position;
    private long recordStart;
    private boolean damaged;

    public RecordVerifier(ValueFile file) {
        this.fileBytes = file.bytes();
    }

    /** Consumes the next bytes of the file. Returns false from the first damaged record on. */
    public boolean add(ByteBuffer block) {
        while (block.hasRemaining() && !damaged) {
            header.put(take(block, header.remaining()));
            if (!header.hasRemaining()) {
                addToRecord(block);
            }
        }
        damaged |= position == fileBytes && recordStart != position;
        return !damaged;
    }

    private void addToRecord(ByteBuffer block) {
        long end = recordStart + ValueRecord.declaredBytes(header.array());
        if (end < position || end > fileBytes) {
            damaged = true;
            return;
        }
        if (position == recordStart + ValueRecord.HEADER_BYTES) {
            crc.reset();
            crc.update(header.array(), Integer.BYTES, ValueRecord.HEADER_BYTES - Integer.BYTES);
        }
        crc.update(take(block, end - position));
        if (position == end) {
            damaged = header.getInt(0) != (int) crc.getValue();
            if (!damaged) {
                recordStart = end;
                header.clear();
            }
        }
    }

    private ByteBuffer take(ByteBuffer block, long bytesMax) {
        ByteBuffer taken = block.slice(block.position(), (int) Math.min(bytesMax, block.remaining()));
        block.position(block.position() + taken.remaining());
        position += taken.remaining();
        return taken;
    }

    /** The number of bytes consumed. */
    long position() {
        return position;
    }

    /** The start of the first record that is damaged or incomplete. */
    long recordStart() {
        return recordStart;
    }
}
