package io.kvorum.utl.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Counts the keys that exist after a series of puts and deletions. Not thread-safe.
 *
 * <p>The hash table holds no references: with millions of keys, the garbage collector spends most of a {@code HashSet}'s time on its table.
 */
final class LiveKeys {
    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

    /** Random, so that clients cannot choose keys that collide. */
    private final long seed = ThreadLocalRandom.current().nextLong();

    private final List<byte[]> keys = new ArrayList<>();

    /** Linear probing. An entry is a key's hash in the upper 32 bits, and 1 + its position in {@link #keys}; 0 is a free slot. */
    private long[] table = new long[16];

    /** Records a put or a deletion. Keeps the array. */
    void set(byte[] key, boolean live) {
        long hash = hash(key);
        int slot = slotOf(key, hash);
        if (live && table[slot] == 0) {
            keys.add(key);
            table[slot] = hash << Integer.SIZE | keys.size();
            if (keys.size() > table.length / 4 * 3) {
                grow();
            }
        } else if (!live && table[slot] != 0) {
            remove(slot);
        }
    }

    int count() {
        return keys.size();
    }

    /** The key's slot, or the free one that it would take. */
    private int slotOf(byte[] key, long hash) {
        int slot = (int) hash & (table.length - 1);
        while (table[slot] != 0
                && !(table[slot] >>> Integer.SIZE == hash && Arrays.equals(keys.get((int) table[slot] - 1), key))) {
            slot = (slot + 1) & (table.length - 1);
        }
        return slot;
    }

    /** The last key takes the free position, and the entries that had to probe past the slot move up. */
    private void remove(int slot) {
        int position = (int) table[slot];
        byte[] last = keys.get(keys.size() - 1);
        table[slotOf(last, hash(last))] -= keys.size() - position;
        keys.set(position - 1, last);
        keys.remove(keys.size() - 1);
        int mask = table.length - 1;
        int free = slot;
        for (int next = (slot + 1) & mask; table[next] != 0; next = (next + 1) & mask) {
            int home = (int) (table[next] >>> Integer.SIZE);
            if (((next - home) & mask) >= ((next - free) & mask)) {
                table[free] = table[next];
                free = next;
            }
        }
        table[free] = 0;
    }

    private void grow() {
        long[] entries = table;
        table = new long[2 * entries.length];
        for (long entry : entries) {
            int slot = (int) (entry >>> Integer.SIZE) & (table.length - 1);
            while (entry != 0 && table[slot] != 0) {
                slot = (slot + 1) & (table.length - 1);
            }
            table[slot] |= entry;
        }
    }

    private long hash(byte[] key) {
        long hash = seed;
        for (byte next : key) {
            hash = (hash ^ (hash >>> Integer.SIZE) ^ next) * GOLDEN_RATIO;
        }
        return hash >>> Integer.SIZE;
    }
}
