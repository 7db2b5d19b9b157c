package io.kvorum.storage.mapdb.rescue;

import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.storage.mapdb.page.Page;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.mapdb.CC;
import org.mapdb.DataIO;
import org.mapdb.volume.Volume;

/**
 * Reads records through the store's index, without its header and free lists.
 *
 * <p>The index is a chain of 1 MiB segments, the first of which follows the free lists. Each has a link to the next one, and an entry of 8
 * bytes per record ID: 16 bits of size, the address, and 4 bits of flags and parity. Unused entries are zero.
 */
final class Records {
    private static final long FIRST_LINK = 32_864;
    private static final int SEGMENT_HEADER_BYTES = 16;
    private static final long SEGMENT_ENTRIES = (CC.PAGE_SIZE - SEGMENT_HEADER_BYTES) / Long.BYTES;

    /** The entries that the first segment lacks. */
    private static final long SKIPPED_ENTRIES = FIRST_LINK / Long.BYTES;

    private static final int SIZE_SHIFT = 48;
    private static final long ADDRESS_MASK = (1L << SIZE_SHIFT) - 16;
    private static final long LINKED = 8;

    /** Larger sizes mark null and deleted records. */
    private static final int SIZE_MAX = 65_520;

    private static final int INLINE_BYTES_MAX = 5;

    private final Volume volume;
    private final List<Long> segments = new ArrayList<>(List.of(0L));

    Records(Volume volume) {
        this.volume = volume;
        for (long segment = nextSegment(0); segment != 0; segment = nextSegment(segment)) {
            segments.add(segment);
        }
    }

    private long nextSegment(long segment) {
        try {
            return DataIO.parity16Get(volume.getLong(segment == 0 ? FIRST_LINK : segment + Long.BYTES));
        } catch (StorageException damaged) {
            return searchSegment(segment + CC.PAGE_SIZE);
        }
    }

    /** Returns 0 if there is none. Stops at further damage, because a skipped segment would give all later records wrong IDs. */
    private long searchSegment(long from) {
        try {
            for (long at = from; at < volume.length(); at += CC.PAGE_SIZE) {
                if (isSegment(at)) {
                    return at;
                }
            }
            return 0;
        } catch (StorageException damaged) {
            return 0;
        }
    }

    private boolean isSegment(long at) {
        long link = volume.getLong(at + Long.BYTES);
        long next = link & -CC.PAGE_SIZE;
        return volume.getLong(at) == 0
                && link == DataIO.parity16Set(next)
                && (next == 0 || (next > at && next < volume.length()))
                && volume.getLong(at + SEGMENT_HEADER_BYTES) != 0
                && LongStream.range(SEGMENT_HEADER_BYTES / Long.BYTES, Page.SIZE / Long.BYTES)
                        .map(i -> volume.getLong(at + i * Long.BYTES))
                        .allMatch(entry -> entry == 0 || Long.bitCount(entry) % 2 == 1);
    }

    /** An upper bound for the IDs that are in use and in a known segment. */
    int lastId() {
        int last = Math.toIntExact(segments.size() * SEGMENT_ENTRIES - SKIPPED_ENTRIES);
        try {
            while (last > 0 && entry(last) == 0) {
                last--;
            }
            return last;
        } catch (StorageException damaged) {
            return last;
        }
    }

    private long entry(int id) {
        long slot = SKIPPED_ENTRIES + id - 1;
        int segment = (int) (slot / SEGMENT_ENTRIES);
        if (segment >= segments.size()) {
            throw new StorageCorruptionException("the index segment of record " + id + " is lost", null);
        }
        return volume.getLong(segments.get(segment) + SEGMENT_HEADER_BYTES + slot % SEGMENT_ENTRIES * Long.BYTES);
    }

    /** The content of a record; empty if it was deleted, and null if it is lost. */
    byte @Nullable [] read(int id) {
        try {
            return content(entry(id));
        } catch (StorageException damaged) {
            return null;
        }
    }

    private byte[] content(long entry) {
        int size = (int) (entry >>> SIZE_SHIFT);
        if (size > SIZE_MAX) {
            return new byte[0];
        }
        if (size <= INLINE_BYTES_MAX) {
            byte[] inline = new byte[size];
            DataIO.putLong(inline, 0, (entry & ADDRESS_MASK) >>> Byte.SIZE, size);
            return inline;
        }
        ByteArrayOutputStream content = new ByteArrayOutputStream(size);
        long pointer = entry;
        while ((pointer & LINKED) != 0) {
            content.writeBytes(part(pointer, Long.BYTES));
            pointer = volume.getLong(pointer & ADDRESS_MASK);
        }
        content.writeBytes(part(pointer, 0));
        return content.toByteArray();
    }

    private byte[] part(long pointer, int skippedBytes) {
        byte[] part = new byte[(int) (pointer >>> SIZE_SHIFT) - skippedBytes];
        volume.getData((pointer & ADDRESS_MASK) + skippedBytes, part, 0, part.length);
        return part;
    }
}
