package io.kvorum.wal.chronicle.file;

import io.kvorum.spi.volume.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reserves disk space for a segment by writing to it. */
public final class Preallocation {
    /** Larger writes create larger units in the page cache, and each sync would then write a whole unit for a single record. */
    private static final int PAGE_BYTES = 4096;

    /** Small enough that syncs of the active segment do not queue for long. */
    private static final int SYNC_BYTES = 1 << 20;

    private Preallocation() {}

    /** Rewrites the first {@code used} bytes, and fills the rest with zeros. No other writer may use the file meanwhile. */
    public static void fill(VolumeFile file, long used, long bytes) throws IOException {
        ByteBuffer page = ByteBuffer.allocateDirect(PAGE_BYTES);
        ByteBuffer zeros = ByteBuffer.allocateDirect(PAGE_BYTES);
        for (long position = 0; position < bytes; position += PAGE_BYTES) {
            if (position < used) {
                file.read(page.clear(), position);
            }
            file.write((position < used ? page : zeros).clear(), position);
            if (position > 0 && position % SYNC_BYTES == 0) {
                file.sync();
            }
        }
    }
}
