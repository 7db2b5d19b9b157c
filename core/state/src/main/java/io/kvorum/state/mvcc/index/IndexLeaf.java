package io.kvorum.state.mvcc.index;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A page of the key index: keys in order with the newest revision of each.
 *
 * <p>An entry lies in a slot, and stays there as long as the leaf lives; its key never changes. Which slot comes at which
 * place of the order tells an array that is replaced by a longer one when a key is added; a reader takes that array once
 * and works with it.
 *
 * <p>One writer changes slots in place. It makes {@link #stamp} odd before and even after that, and a reader takes what it
 * read of a slot only if the stamp was even before and has not moved since. An older revision is in the chain before the
 * slot shows a newer one, so a reader that finds the slot too new finds in the chain of the same moment what was before.
 */
public final class IndexLeaf extends IndexNode {
    /** What {@code changesSeen} is for a revision of which everything is seen. */
    public static final int ALL_CHANGES = Integer.MAX_VALUE;

    /** Entries of a leaf at most; one more while it is being split. */
    static final int ENTRIES_MAX = 64;

    private static final byte[][] SLOT_ORDERS = slotOrders();

    static final IndexLeaf EMPTY = new IndexLeaf(inSlotOrder(0), new byte[0], 0, null, 0, new PackedRevisions(0), null);

    /** Room for keys that may never come. */
    private static final int SPARE_BYTES_MAX = 1024;

    /** The fields of a leaf, and the headers of its arrays. */
    private static final int OBJECTS_BYTES = 160;

    private static final int SPINS_MAX = 64;

    private static final VarHandle STAMP;
    private static final VarHandle ORDER;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            STAMP = lookup.findVarHandle(IndexLeaf.class, "stamp", int.class);
            ORDER = lookup.findVarHandle(IndexLeaf.class, "order", byte[].class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The prefix that all keys share, then the rest of each key, by slot. */
    private final byte[] keys;

    private final int prefixLength;

    /** Where the key of each slot ends in {@link #keys}; null if all keys have the same length. */
    private final int[] ends;

    /** Length of the keys without their prefix if {@link #ends} is null. */
    private final int width;

    /** Odd while the writer changes something of what follows. */
    private int stamp;

    /** Slots in the order of their keys; its length is the number of entries. Never changed, only replaced. */
    private byte[] order;

    /** A version of 0 is a deletion, which has a {@link DeletedPut} in place of the create revision. */
    private PackedRevisions revisions;

    /** Older revisions by slot; null if no entry has any. */
    private RevisionChain[] chains;

    /** Entries whose newest revision is no deletion. */
    private int live;

    /** Newest main revision of all entries. */
    private long newest;

    IndexLeaf(
            byte[] order,
            byte[] keys,
            int prefixLength,
            int @Nullable [] ends,
            int width,
            PackedRevisions revisions,
            RevisionChain @Nullable [] chains) {
        this.keys = keys;
        this.prefixLength = prefixLength;
        this.ends = ends;
        this.width = width;
        this.order = order;
        this.revisions = revisions;
        this.chains = chains;
        for (int slot = 0; slot < order.length; slot++) {
            newest = Math.max(newest, main(slot));
            live += deleted(slot) ? 0 : 1;
        }
    }

    /** A copy of a leaf with more room, in which each entry keeps its slot. */
    private IndexLeaf(IndexLeaf leaf, int capacity, int keysLength) {
        this.keys = Arrays.copyOf(leaf.keys, keysLength);
        this.prefixLength = leaf.prefixLength;
        this.ends = leaf.ends == null ? null : Arrays.copyOf(leaf.ends, capacity);
        this.width = leaf.width;
        this.order = leaf.order;
        this.revisions = leaf.revisions.withCapacity(capacity);
        this.chains = leaf.chains == null ? null : Arrays.copyOf(leaf.chains, capacity);
        this.live = leaf.live;
        this.newest = leaf.newest;
    }

    private static byte[][] slotOrders() {
        byte[][] orders = new byte[ENTRIES_MAX + 2][];
        for (int size = 0; size < orders.length; size++) {
            orders[size] = new byte[size];
            for (int i = 0; i < size; i++) {
                orders[size][i] = (byte) i;
            }
        }
        return orders;
    }

    /** The order of a leaf whose slots are in the order of their keys. */
    static byte[] inSlotOrder(int size) {
        return SLOT_ORDERS[size];
    }

    /** The slots in the order of their keys, as of now. Not to be changed. */
    byte[] order() {
        return (byte[]) ORDER.getAcquire(this);
    }

    int size() {
        return order().length;
    }

    /** Finds the entry of a slot as of {@code revision}. Returns false if the key did not exist then. */
    public boolean find(int slot, long revision, FoundRevision found) {
        return find(slot, revision, ALL_CHANGES, found);
    }

    /** The same, seeing only the first {@code changesSeen} changes of the revision itself. */
    public boolean find(int slot, long revision, int changesSeen, FoundRevision found) {
        RevisionChain chain = read(slot, found);
        long put = DeletedPut.NONE;
        if (found.version == 0) {
            put = found.createRevision;
            found.createRevision = 0;
        }
        if (found.main < revision || found.main == revision && found.sub < changesSeen) {
            return found.version != 0;
        }
        found.createRevision = 0;
        found.version = 0;
        if (put != DeletedPut.NONE) {
            found.main = DeletedPut.main(put);
            found.sub = DeletedPut.sub(put);
            if (found.main < revision || found.main == revision && found.sub < changesSeen) {
                return true;
            }
        }
        return chain != null && chain.find(revision, changesSeen, found);
    }

    /** Copies a slot as it is between two changes, with any {@link DeletedPut} as its create revision, and returns its chain or null. */
    RevisionChain read(int slot, FoundRevision found) {
        RevisionChain chain;
        int before;
        do {
            before = evenStamp();
            PackedRevisions seen = revisions;
            found.main = seen.main(slot);
            found.sub = seen.sub(slot);
            found.createRevision = seen.createRevision(slot);
            found.version = seen.version(slot);
            RevisionChain[] someChains = chains;
            chain = someChains == null ? null : someChains[slot];
        } while (hasMoved(before));
        return chain;
    }

    /** Whether an entry may have changed at or after a revision. Any thread. */
    boolean changedSince(long revision) {
        int before = evenStamp();
        return newest >= revision || hasMoved(before);
    }

    /** How many entries exist, if the order is still that one and no entry is newer than {@code revision}; else -1. */
    int liveIfAll(byte[] expected, long revision) {
        int before = evenStamp();
        int result = order == expected && newest <= revision ? live : -1;
        return hasMoved(before) ? -1 : result;
    }

    /** The leaf as it is between two changes. Any thread, while no compaction removes revisions. */
    LeafContent content() {
        LeafContent content;
        int before;
        do {
            before = evenStamp();
            RevisionChain[] someChains = chains;
            content = new LeafContent(
                    order,
                    keys,
                    prefixLength,
                    ends,
                    width,
                    live,
                    revisions.withCapacity(capacity()),
                    someChains == null ? null : someChains.clone());
        } while (hasMoved(before));
        return content;
    }

    /** Estimated heap of the leaf and its older revisions. Any thread. */
    long heapBytes() {
        RevisionChain[] someChains = chains;
        long bytes = OBJECTS_BYTES
                + keys.length
                + size()
                + revisions.bytes()
                + (ends == null ? 0 : (long) Integer.BYTES * ends.length);
        for (int slot = 0; someChains != null && slot < someChains.length; slot++) {
            RevisionChain chain = someChains[slot];
            bytes += Integer.BYTES + (chain == null ? 0 : chain.heapBytes());
        }
        return bytes;
    }

    /** About how many keys were deleted at or before a revision. Any thread. */
    int deletedUpTo(long revision) {
        int size = size();
        PackedRevisions seen = revisions;
        int count = 0;
        for (int slot = 0; live < size && slot < size; slot++) {
            count += seen.version(slot) == 0 && seen.main(slot) <= revision ? 1 : 0;
        }
        return count;
    }

    private int evenStamp() {
        int seen = (int) STAMP.getAcquire(this);
        for (int spins = 0; (seen & 1) != 0; seen = (int) STAMP.getAcquire(this)) {
            if (++spins < SPINS_MAX) {
                Thread.onSpinWait();
            } else {
                Thread.yield();
            }
        }
        return seen;
    }

    private boolean hasMoved(int before) {
        VarHandle.acquireFence();
        return (int) STAMP.getOpaque(this) != before;
    }

    byte[] key(int slot) {
        byte[] key = new byte[keyLength(slot)];
        copyKey(slot, key, 0);
        return key;
    }

    public ByteString keyBytes(int slot) {
        return UnsafeByteOperations.unsafeWrap(key(slot));
    }

    int keyLength(int slot) {
        return prefixLength + end(slot) - start(slot);
    }

    /** Copies a key to {@code target}; returns its length. */
    int copyKey(int slot, byte[] target, int offset) {
        int length = keyLength(slot);
        System.arraycopy(keys, 0, target, offset, prefixLength);
        System.arraycopy(keys, start(slot), target, offset + prefixLength, length - prefixLength);
        return length;
    }

    /** Slot of the key, or {@code -1 - i} if it would be inserted at place {@code i} of the order. */
    public int search(byte[] key) {
        byte[] slots = order();
        int place = search(slots, key);
        return place < 0 ? place : slots[place];
    }

    /** Place of the first entry at or behind the key. */
    int lowerBound(byte[] slots, byte[] key) {
        int place = search(slots, key);
        return place < 0 ? -1 - place : place;
    }

    private int search(byte[] slots, byte[] key) {
        int side = comparePrefix(key);
        if (side != 0) {
            return side > 0 ? -1 : -1 - slots.length;
        }
        int low = 0;
        int high = slots.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int slot = slots[middle];
            int comparison = Arrays.compareUnsigned(keys, start(slot), end(slot), key, prefixLength, key.length);
            if (comparison == 0) {
                return middle;
            } else if (comparison < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return -1 - low;
    }

    /** 0 if the key begins with the prefix; positive if it is below all keys that do, negative if it is above them. */
    private int comparePrefix(byte[] key) {
        return Arrays.compareUnsigned(keys, 0, prefixLength, key, 0, Math.min(prefixLength, key.length));
    }

    private int start(int slot) {
        return slot == 0 ? prefixLength : end(slot - 1);
    }

    private int end(int slot) {
        return ends == null ? prefixLength + (slot + 1) * width : ends[slot];
    }

    /** Newest main revision of a slot. Writer only, as everything below. */
    long main(int slot) {
        return revisions.main(slot);
    }

    int sub(int slot) {
        return revisions.sub(slot);
    }

    long createRevision(int slot) {
        return revisions.createRevision(slot);
    }

    long version(int slot) {
        return revisions.version(slot);
    }

    public boolean deleted(int slot) {
        return version(slot) == 0;
    }

    long deletedPut(int slot) {
        return DeletedPut.in(revisions, slot);
    }

    RevisionChain chain(int slot) {
        return chains == null ? null : chains[slot];
    }

    boolean hasChains() {
        return chains != null;
    }

    int live() {
        return live;
    }

    /** Length of all keys together. */
    public int keyBytes() {
        return start(order.length) + (order.length - 1) * prefixLength;
    }

    /** Sets the newest revision of an entry; the one before goes into the chain, unless it becomes the {@link DeletedPut}. */
    void change(int slot, long main, int sub, long createRevision, long version) {
        long put = version == 0 && !deleted(slot) ? DeletedPut.of(main(slot), sub(slot)) : DeletedPut.NONE;
        if (put != DeletedPut.NONE) {
            replace(slot, chain(slot), main, sub, put, 0);
        } else {
            RevisionChain longer = RevisionChain.extend(olderRevisions(slot), main(slot), sub(slot), deleted(slot));
            replace(slot, longer, main, sub, createRevision, version);
        }
    }

    /** Moves the {@link DeletedPut} of an entry into its chain. */
    void chainDeletedPut(int slot) {
        replace(slot, olderRevisions(slot), main(slot), sub(slot), DeletedPut.NONE, 0);
    }

    /** Appends the {@link DeletedPut}, if there is one, to the chain; the result must be stored. */
    private RevisionChain olderRevisions(int slot) {
        long put = deletedPut(slot);
        return put == DeletedPut.NONE
                ? chain(slot)
                : RevisionChain.extend(chain(slot), DeletedPut.main(put), DeletedPut.sub(put), false);
    }

    private void replace(int slot, RevisionChain longer, long main, int sub, long createRevision, long version) {
        RevisionChain chain = chain(slot);
        RevisionChain[] newChains = chains == null && longer != null ? new RevisionChain[capacity()] : chains;
        PackedRevisions fitting = revisions.withRoomFor(order.length, main, sub, createRevision, version);
        int change = (version == 0 ? 0 : 1) - (deleted(slot) ? 0 : 1);
        open();
        if (longer != chain) {
            newChains[slot] = longer;
            chains = newChains;
        }
        set(fitting, slot, main, sub, createRevision, version);
        live += change;
        close();
    }

    /** Whether a key has what all keys here have in common: their prefix, and their length if that is the same for all. */
    boolean suits(byte[] key) {
        return (ends != null || key.length == prefixLength + width) && comparePrefix(key) == 0;
    }

    /** Returns this leaf if it has room for a key that {@link #suits} it, otherwise a copy with room for up to {@code more} such keys. */
    IndexLeaf withRoomFor(byte[] key, int more) {
        int size = order.length;
        int length = key.length - prefixLength;
        return size < capacity() && start(size) + length <= keys.length
                ? this
                : new IndexLeaf(
                        this,
                        Math.max(capacity(), size + more),
                        start(size) + Math.min(more * length, length + SPARE_BYTES_MAX));
    }

    /** Adds a new key at a place of the order; there must be room. */
    void insert(int place, byte[] key, long main, int sub, long createRevision, long version) {
        int slot = order.length;
        int start = start(slot);
        int length = key.length - prefixLength;
        System.arraycopy(key, prefixLength, keys, start, length);
        if (ends != null) {
            ends[slot] = start + length;
        }
        byte[] newOrder = orderWith(place, slot);
        PackedRevisions fitting = revisions.withRoomFor(slot, main, sub, createRevision, version);
        open();
        set(fitting, slot, main, sub, createRevision, version);
        live += version == 0 ? 0 : 1;
        ORDER.setRelease(this, newOrder);
        close();
    }

    private byte[] orderWith(int place, int slot) {
        if (place == slot && order == inSlotOrder(slot)) {
            return inSlotOrder(slot + 1);
        }
        byte[] newOrder = Arrays.copyOf(order, slot + 1);
        System.arraycopy(order, place, newOrder, place + 1, slot - place);
        newOrder[place] = (byte) slot;
        return newOrder;
    }

    /** Lets go of chains in which nothing is left. */
    void dropEmptyChains() {
        boolean any = false;
        open();
        for (int slot = 0; chains != null && slot < order.length; slot++) {
            RevisionChain chain = chains[slot];
            if (chain != null && chain.isEmpty()) {
                chains[slot] = null;
            }
            any |= chains[slot] != null;
        }
        if (!any) {
            chains = null;
        }
        close();
    }

    private int capacity() {
        return revisions.capacity();
    }

    private void set(PackedRevisions fitting, int slot, long main, int sub, long createRevision, long version) {
        fitting.set(slot, main, sub, createRevision, version);
        revisions = fitting;
        newest = Math.max(newest, main);
    }

    private void open() {
        STAMP.setOpaque(this, stamp + 1);
        VarHandle.releaseFence();
    }

    private void close() {
        STAMP.setRelease(this, stamp + 1);
    }
}
