package io.kvorum.state.lease;

import com.google.protobuf.ByteString;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Estimates the heap of leases and their keys, in bytes. An expiry cannot be refused, so a lease with many keys also reserves the memory to
 * delete them. The apply lane writes; any thread reads.
 */
final class LeaseMemory {
    private static final long LEASE_BYTES = 200;
    private static final long KEY_BYTES = 140;
    private static final long SMALL_LEASE_BYTES = 1 << 20;

    /** Deleting a key takes about this many times the memory of attaching it. */
    private static final long DELETION_FACTOR = 3;

    private final AtomicLong keyBytes = new AtomicLong();

    void attached(LeaseRecord lease, ByteString key) {
        add(lease, KEY_BYTES + key.size());
    }

    void detached(LeaseRecord lease, ByteString key) {
        add(lease, -KEY_BYTES - key.size());
    }

    void revoked(LeaseRecord lease) {
        add(lease, -lease.keyBytes);
    }

    private void add(LeaseRecord lease, long bytes) {
        keyBytes.addAndGet(withReserve(lease.keyBytes + bytes) - withReserve(lease.keyBytes));
        lease.keyBytes += bytes;
    }

    private static long withReserve(long bytes) {
        return bytes + DELETION_FACTOR * Math.max(0, bytes - SMALL_LEASE_BYTES);
    }

    long bytes(int leases) {
        return LEASE_BYTES * leases + keyBytes.get();
    }
}
