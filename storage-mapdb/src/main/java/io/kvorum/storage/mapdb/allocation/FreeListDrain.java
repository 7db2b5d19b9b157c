package io.kvorum.storage.mapdb.allocation;

import static io.kvorum.storage.mapdb.allocation.StoreInternals.ALIGNMENT;

import java.util.concurrent.locks.Lock;
import java.util.stream.LongStream;
import org.mapdb.DataIO;
import org.mapdb.volume.Volume;

/**
 * Moves the small slots in MapDB's free lists to the {@link BlockAllocator}, in one incremental pass after each start. Writer only.
 *
 * <p>The store's header has a pointer for each slot size, with the address of the list's first chunk and the bytes used in it. A chunk
 * starts with a pointer that holds its own capacity and the next chunk's address. Slots follow as variable-length integers, then zeros.
 */
final class FreeListDrain {
    private static final long HEADS_OFFSET = 64;
    private static final int ENTRY_ADDRESS_SHIFT = 3;

    private final StoreInternals internals;
    private final Volume volume;
    private final BlockAllocator allocator;
    private int slotBytes = BlockAllocator.RECORD_BYTES_MAX;

    FreeListDrain(StoreInternals internals, Volume volume, BlockAllocator allocator) {
        this.internals = internals;
        this.volume = volume;
        this.allocator = allocator;
    }

    /** Moves one chunk, which has a few dozen slots. MapDB's own removal cannot empty the lists, as it adds emptied chunks to them. */
    void step() {
        for (; slotBytes > 0; slotBytes -= ALIGNMENT) {
            long head = HEADS_OFFSET + (long) slotBytes / ALIGNMENT * Long.BYTES;
            long chunk = StoreInternals.address(pointerAt(head));
            if (chunk != 0) {
                long[] entries = entries(chunk);
                unlink(head, chunk, entries.length);
                for (long entry : entries) {
                    allocator.free(DataIO.parity1Get(entry) << ENTRY_ADDRESS_SHIFT, slotBytes);
                }
                allocator.free(chunk, StoreInternals.size(pointerAt(chunk)));
                return;
            }
        }
    }

    private void unlink(long head, long chunk, int slots) {
        long next = StoreInternals.address(pointerAt(chunk));
        int usedBytes = next == 0
                ? 0
                : Long.BYTES
                        + LongStream.of(entries(next))
                                .mapToInt(DataIO::packLongSize)
                                .sum();
        Lock lock = internals.structuralLock();
        lock.lock();
        try {
            volume.putLong(head, DataIO.parity4Set(StoreInternals.pointer(usedBytes, next)));
            internals.addFreeSize((long) -slots * slotBytes);
        } finally {
            lock.unlock();
        }
    }

    private long[] entries(long chunk) {
        LongStream.Builder entries = LongStream.builder();
        long end = chunk + StoreInternals.size(pointerAt(chunk));
        long position = chunk + Long.BYTES;
        while (position < end && volume.getByte(position) != 0) {
            long entry = volume.getPackedLong(position) & DataIO.PACK_LONG_RESULT_MASK;
            entries.add(entry);
            position += DataIO.packLongSize(entry);
        }
        return entries.build().toArray();
    }

    private long pointerAt(long offset) {
        return DataIO.parity4Get(volume.getLong(offset));
    }
}
