package io.kvorum.state.heap;

import java.util.List;

/**
 * The fractions of a member's heap that the server's limits default to. The buffers' fractions are reserved; the row cache and
 * large transfers get what the state leaves of the {@linkplain #unreserved rest}. A plug-in declares its own with {@code ConfigKey.heapBytes}; the manual lists both kinds.
 */
public enum HeapFraction {
    /** Another third is needed for the second index while a snapshot is installed. */
    STATE(1, 3),
    ROW_CACHE(1, 8),
    /** Deleting all keys nearly doubles an in-memory storage, which needs the room more than copies of its rows do. */
    ROW_CACHE_WITH_MEMORY_STORAGE(1, 32),
    /** Clients and write buffers need the other half. */
    STATE_AND_ROW_CACHE(1, 2),
    /** An in-memory storage is part of the state, and has no write buffers. */
    STATE_AND_ROW_CACHE_WITH_MEMORY_STORAGE(2, 3),
    CLIENTS(3, 8),
    /** A large state lowers it, down to half. */
    CONNECTIONS(1, 2),
    /** What {@code WatchLimits} derives from the clients' default budget. */
    WATCHERS(3, 32),
    TOKENS(1, 4),
    EXPORT_HISTORY(1, 8),
    /** The index releases nothing while the keys of a large deletion remain in it, so a compaction needs room of its own. */
    COMPACTION(1, 32),
    APPLIED_AHEAD(1, 32),
    QUEUED_FOR_STORAGE(1, 128),
    /** One page of {@code kvorumctl du}, which the member computes at a time. */
    SPACE_SCAN(1, 256),
    V2_EVENTS(1, 16),
    /** What {@code WatchLimits} derives from the clients' default budget. */
    WATCH_EVENTS(9, 64),
    /** The default consensus and storage together. */
    PLUGIN_BUFFERS(1, 4),
    /** Free space for the collector, such as a survivor space. */
    COLLECTOR(1, 64);

    /** About what a member keeps regardless of its heap and its data: class objects, JAR indexes and tables of a fixed size. */
    public static final long FIXED_BYTES = 20 << 20;

    /** Clients can fill these buffers at any time, and nothing can empty them on demand. */
    private static final List<HeapFraction> RESERVED =
            List.of(COMPACTION, APPLIED_AHEAD, QUEUED_FOR_STORAGE, WATCH_EVENTS, PLUGIN_BUFFERS, COLLECTOR);

    private final int numerator;
    private final int denominator;

    HeapFraction(int numerator, int denominator) {
        this.numerator = numerator;
        this.denominator = denominator;
    }

    /** This fraction of a member's heap, which is its memory budget or else the JVM's maximum. */
    public long of(long heapBytes) {
        return heapBytes / denominator * numerator;
    }

    /** The bytes that the reserved fractions leave, which include {@link #FIXED_BYTES}. */
    public static long unreserved(long heapBytes) {
        long bytes = heapBytes;
        for (HeapFraction fraction : RESERVED) {
            bytes -= fraction.of(heapBytes);
        }
        return bytes;
    }

    /** The number of such fractions in the heap, as {@code ConfigKey.heapBytes} takes it. */
    public int parts() {
        if (numerator != 1) {
            throw new IllegalStateException(this + " does not divide the heap into equal parts");
        }
        return denominator;
    }

    public String text() {
        return numerator + "/" + denominator;
    }
}
