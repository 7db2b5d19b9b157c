package io.kvorum.storage.mapdb.allocation;

import static io.kvorum.storage.mapdb.allocation.StoreInternals.ALIGNMENT;

import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.mapdb.CC;
import org.mapdb.Serializer;
import org.mapdb.StoreDirect;
import org.mapdb.volume.Volume;

/**
 * One bit for each 16 bytes of the store, set if they are free. Writer only, except for {@link #freeBytesChange()} and
 * {@link #untouchedBytes}.
 *
 * <p>The bits are in 64-bit words, the lowest address in the lowest bit, in 1 MiB segments of the store itself. They are paged in and out
 * like the rows. The segments are listed in a record that MapDB reserves but does not use.
 */
final class FreeBitmap {
    private static final long SEGMENTS_RECID = CC.RECID_MAX_RESERVED;

    /** Bytes of the store that one byte, word and segment of the bitmap describe. */
    private static final int BYTE_SPAN = Byte.SIZE * ALIGNMENT;

    private static final int WORD_SPAN = Long.BYTES * BYTE_SPAN;
    private static final long SEGMENT_SPAN = CC.PAGE_SIZE * BYTE_SPAN;

    private final StoreDirect store;
    private final StoreInternals internals;
    private final Volume volume;
    private final AtomicLong freeBytesChange = new AtomicLong();

    /** Loaded at the first write, so that a damaged list does not prevent salvaging the rows. */
    private long @Nullable [] segments;

    FreeBitmap(StoreDirect store, StoreInternals internals, Volume volume) {
        this.store = store;
        this.internals = internals;
        this.volume = volume;
    }

    long freeBytesChange() {
        return freeBytesChange.get();
    }

    long untouchedBytes() {
        return Math.max(0, storedSegments().length * CC.PAGE_SIZE - store.getTotalSize() / BYTE_SPAN);
    }

    /** Marks an aligned range as free or used. All of it must be in the opposite state. */
    void mark(long address, int bytes, boolean free) {
        long end = address + bytes;
        while (!covers(end - 1)) {
            addSegment();
        }
        for (long at = address; at < end; at = nextWord(at)) {
            long bits = (Math.min(end, nextWord(at)) - at) / ALIGNMENT;
            long mask = (-1L >>> (Long.SIZE - bits)) << bit(at);
            long word = word(at);
            if ((word & mask) != (free ? 0 : mask)) {
                throw new IllegalStateException(
                        "the space at position " + at + " is already " + (free ? "free" : "in use"));
            }
            volume.putLong(wordOffset(at), word ^ mask);
        }
        freeBytesChange.addAndGet(free ? bytes : -bytes);
    }

    /** The first address in a range that is free, or used; {@code end} if there is none. */
    long find(long start, long end, boolean free) {
        for (long at = start; at < end; at = nextWord(at)) {
            long matches = (free ? word(at) : ~word(at)) >>> bit(at);
            if (matches != 0) {
                return Math.min(end, at + (long) Long.numberOfTrailingZeros(matches) * ALIGNMENT);
            }
        }
        return end;
    }

    /** The free bytes in a range of whole words. */
    long freeBytes(long start, long end) {
        long bits = 0;
        for (long at = start; at < end; at += WORD_SPAN) {
            bits += Long.bitCount(word(at));
        }
        return bits * ALIGNMENT;
    }

    private long[] segments() {
        if (segments == null) {
            segments = storedSegments();
        }
        return segments;
    }

    private long[] storedSegments() {
        return Objects.requireNonNullElse(store.get(SEGMENTS_RECID, Serializer.LONG_ARRAY), new long[0]);
    }

    private void addSegment() {
        long[] grown = Arrays.copyOf(segments(), segments().length + 1);
        grown[grown.length - 1] = internals.appendSegment();
        segments = grown;
        store.update(SEGMENTS_RECID, grown, Serializer.LONG_ARRAY);
    }

    private boolean covers(long address) {
        return address / SEGMENT_SPAN < segments().length;
    }

    private long word(long address) {
        return covers(address) ? volume.getLong(wordOffset(address)) : 0;
    }

    private long wordOffset(long address) {
        return segments()[(int) (address / SEGMENT_SPAN)] + address % SEGMENT_SPAN / WORD_SPAN * Long.BYTES;
    }

    private static long nextWord(long address) {
        return (address / WORD_SPAN + 1) * WORD_SPAN;
    }

    private static int bit(long address) {
        return (int) (address % WORD_SPAN / ALIGNMENT);
    }
}
