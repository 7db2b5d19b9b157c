package io.kvorum.engine.lease;

import java.util.AbstractQueue;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A queue that returns leases roughly in the order of their IDs, which is the order of their rows in the storage. Deleting adjacent rows
 * reads and rewrites each page once, instead of once per row. Lease lane only.
 *
 * <p>It passes over the ranges of IDs in a cycle, so a lease waits for at most one pass, however many leases are added after it.
 */
final class LeaseSweep extends AbstractQueue<TimedLease> {
    /** A million random IDs give about 500 leases per range. The rows of one storage batch are sorted when they are written. */
    private static final int RANGE_SHIFT = 52;

    private final TreeMap<Long, ArrayDeque<TimedLease>> ranges = new TreeMap<>();

    /** The rest of the range at {@link #position}. It is no longer in {@link #ranges}, and does not grow. */
    private ArrayDeque<TimedLease> current = new ArrayDeque<>();

    private long position = -1;
    private int size;

    @Override
    public boolean offer(TimedLease lease) {
        ranges.computeIfAbsent(lease.id() >>> RANGE_SHIFT, range -> new ArrayDeque<>())
                .add(lease);
        size++;
        return true;
    }

    @Override
    public @Nullable TimedLease peek() {
        if (current.isEmpty() && !ranges.isEmpty()) {
            Long next = ranges.higherKey(position);
            position = next == null ? ranges.firstKey() : next;
            current = ranges.remove(position);
        }
        return current.peek();
    }

    @Override
    public @Nullable TimedLease poll() {
        if (peek() == null) {
            return null;
        }
        size--;
        return current.remove();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Iterator<TimedLease> iterator() {
        return Stream.concat(current.stream(), ranges.values().stream().flatMap(ArrayDeque::stream))
                .iterator();
    }
}
