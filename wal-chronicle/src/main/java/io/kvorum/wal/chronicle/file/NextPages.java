package io.kvorum.wal.chronicle.file;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Has the pages that a record needs in the page cache, one by one, before the mapped memory is touched.
 *
 * <p>They were written when the segment was prepared, but the system drops what nobody uses for a while. Touched then, they are read
 * again, and Linux reads many pages as one unit (a large folio): from then on each sync writes the whole unit for a record of a
 * few bytes. Writing zeros over zeros needs no reading, and gives units of the size that was written.
 */
final class NextPages implements AutoCloseable {
    private static final int PAGE_BYTES = 4096;
    /** Of a long record, which needs whole units anyway. */
    private static final int UNIT_BYTES = 1 << 16;

    /** One for all files: memory outside the heap comes back late. */
    private static final ByteBuffer ZEROS =
            ByteBuffer.allocateDirect(UNIT_BYTES).asReadOnlyBuffer();

    private final Volume files;
    private final Path file;
    private final long fileBytes;
    private final ByteBuffer zeros = ZEROS.duplicate();
    private VolumeFile opened;
    private long end;

    /** @param fileBytes its length, which stays */
    NextPages(Volume files, Path file, long fileBytes) {
        this.files = files;
        this.file = file;
        this.fileBytes = fileBytes;
    }

    /** Call it before {@code length} bytes are written at {@code position}, behind which there are only zeros. */
    void bring(long position, long length) {
        // One more for what Chronicle writes in front of the next record
        long needed = Math.min(pageAfter(position + length) + PAGE_BYTES, fileBytes);
        if (needed > end) {
            try {
                writeZeros(Math.max(end, pageAfter(position)), needed);
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot write to " + file, failure);
            }
            end = needed;
        }
    }

    VolumeFile file() throws IOException {
        if (opened == null) {
            // Chronicle makes the file with its first record
            opened = files.open(file, Volume.Mode.WRITE);
        }
        return opened;
    }

    private void writeZeros(long from, long to) throws IOException {
        for (long at = from; at < to; at += zeros.limit()) {
            zeros.position(0).limit(to - at > UNIT_BYTES ? UNIT_BYTES : PAGE_BYTES);
            file().write(zeros, at);
        }
    }

    private static long pageAfter(long position) {
        return (position + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
    }

    @Override
    public void close() {
        try {
            if (opened != null) {
                opened.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot close " + file, failure);
        }
    }
}
