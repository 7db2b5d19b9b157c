package io.kvorum.replication.driver.log;

import io.kvorum.replication.log.TermRuns;
import java.util.ArrayList;
import java.util.List;

/**
 * Where the entries lie in the log: index → LSN, their sizes and their terms. About 16 bytes per entry, in chunks, so that growing and
 * releasing copy nothing.
 */
public final class LogIndex {
    private static final int CHUNK = 4096;

    private final TermRuns terms = new TermRuns(0, 0);

    /** Two numbers per entry: its LSN, and the total size of the entries before it. */
    private List<long[]> chunks = new ArrayList<>();
    /** Index of the first slot of the first chunk. */
    private long origin = 1;

    /** Total size of the entries up to the last one, including released ones. */
    private long bytes;

    TermRuns terms() {
        return terms;
    }

    long lastIndex() {
        return terms.lastIndex();
    }

    long baseIndex() {
        return terms.baseIndex();
    }

    /** The log goes on after {@code (index, term)}; nothing before counts. */
    void reset(long index, long term) {
        terms.reset(index, term);
        chunks.clear();
        origin = index + 1;
    }

    /** Notes an entry; a known index is overruled together with everything after it. */
    void put(long index, long term, long lsn, int size) {
        if (index <= terms.lastIndex()) {
            bytes = bytesBefore(index);
            terms.truncateFrom(index);
        }
        terms.append(index, term);
        int slot = Math.toIntExact(index - origin);
        if (slot / CHUNK == chunks.size()) {
            chunks.add(new long[2 * CHUNK]);
        }
        chunks.get(slot / CHUNK)[2 * (slot % CHUNK)] = lsn;
        chunks.get(slot / CHUNK)[2 * (slot % CHUNK) + 1] = bytes;
        bytes += size;
    }

    /** The lowest index, not below the base, such that the entries after it up to {@code last} have at most this size. */
    long lowestWithin(long last, long bytesMax) {
        long low = baseIndex();
        long high = Math.min(last, lastIndex());
        long end = high > low ? bytesBefore(high + 1) : 0;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (end - bytesBefore(middle + 1) <= bytesMax) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private long bytesBefore(long index) {
        int slot = Math.toIntExact(index - origin);
        return index > lastIndex() ? bytes : chunks.get(slot / CHUNK)[2 * (slot % CHUNK) + 1];
    }

    /** The LSN of an entry above the base. */
    long lsnOf(long index) {
        if (index <= terms.baseIndex() || index > terms.lastIndex()) {
            throw new IllegalStateException("entry " + index + " is not in the log, which holds "
                    + (terms.baseIndex() + 1) + " to " + terms.lastIndex());
        }
        int slot = Math.toIntExact(index - origin);
        return chunks.get(slot / CHUNK)[2 * (slot % CHUNK)];
    }

    /** Forgets everything up to and including {@code index}. */
    void releaseUpTo(long index) {
        terms.releaseUpTo(index);
        int whole = Math.toIntExact(Math.max(0, (index + 1 - origin) / CHUNK));
        if (whole > 0) {
            chunks = new ArrayList<>(chunks.subList(whole, chunks.size()));
            origin += (long) whole * CHUNK;
        }
    }
}
