package io.kvorum.tck.storage;

import static io.kvorum.tck.search.Differences.brief;

import io.kvorum.spi.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Keeps a sample of the keys and values that reads have returned, as the member's caches and responses do, and checks at the end of a
 * scenario that they are unchanged (STO-17). Any thread.
 */
final class KeptBytes {
    /** For each step, kind of read and order of magnitude of the size. */
    private static final int SAMPLES = 8;

    private static final int CLASSES = 256;
    private static final long HEAP_BYTES_MAX = 32 << 20;

    private final List<Kept> kept = new ArrayList<>();
    private final Set<byte[]> arrays = Collections.newSetFromMap(new IdentityHashMap<>());
    private long heapBytes;
    private volatile AtomicIntegerArray samples = new AtomicIntegerArray(CLASSES);

    private record Kept(String read, Bytes returned, Bytes copy) {}

    void nextStep() {
        samples = new AtomicIntegerArray(CLASSES);
    }

    void add(String read, Bytes returned) {
        int sampleClass = Math.floorMod(read.hashCode() + Integer.numberOfLeadingZeros(returned.length()), CLASSES);
        if (samples.getAndIncrement(sampleClass) < SAMPLES) {
            keep(read, returned);
        }
    }

    private synchronized void keep(String read, Bytes returned) {
        if (heapBytes < HEAP_BYTES_MAX) {
            heapBytes += 128 + returned.length() + (arrays.add(returned.array()) ? returned.array().length : 0);
            kept.add(new Kept(read, returned, Bytes.copyOf(returned.toByteBuffer())));
        }
    }

    /** Throws if anything has changed, after it has run {@code blame}. */
    synchronized void requireUnchanged(Runnable blame) {
        for (Kept one : kept) {
            if (!one.returned().equals(one.copy())) {
                blame.run();
                throw new AssertionError(one.read() + " returned " + brief(one.copy()) + ", which later changed to "
                        + brief(one.returned()));
            }
        }
    }
}
