package io.kvorum.wal.chronicle.file;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.volume.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Checks that documents written through a mapping have reached the file. The JVM may skip a failed write to mapped memory and throw
 * {@link InternalError} only later, when another thread could already have acknowledged the record. One thread at a time.
 */
final class ReadBack {
    private static final int BUFFER_BYTES = 1 << 16;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final ByteBuffer word =
            ByteBuffer.allocate(DocumentFrame.LENGTH_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    /** Of the bytes from {@link #start} to {@link #end}, which have not been checked yet. */
    private final CRC32C expected = new CRC32C();

    private long start;
    private long end;

    /** Notes a document that was appended at {@code position}, right after the previous one. */
    void expect(long position, byte[] head, int headOffset, int headLength, Bytes... payload) {
        int length = headLength;
        for (Bytes part : payload) {
            length += part.length();
        }
        if (end == 0) {
            start = end = position - DocumentFrame.LENGTH_BYTES;
        }
        for (long padding = end; padding < DocumentFrame.aligned(end); padding++) {
            expected.update(0);
        }
        expected.update(word.putInt(0, length).array());
        expected.update(head, headOffset, headLength);
        for (Bytes part : payload) {
            expected.update(part.array(), part.offset(), part.length());
        }
        end = position + length;
    }

    boolean isPending() {
        return start < end;
    }

    /** Whether the file has all documents noted so far. If not, they remain pending. */
    boolean verify(VolumeFile file) throws IOException {
        CRC32C found = new CRC32C();
        for (long at = start; at < end; at += BUFFER_BYTES) {
            file.read(buffer.clear().limit((int) Math.min(BUFFER_BYTES, end - at)), at);
            found.update(buffer.flip());
        }
        if (found.getValue() != expected.getValue()) {
            return false;
        }
        expected.reset();
        start = end;
        return true;
    }
}
