package io.kvorum.utl.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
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
    private final BitSet deleted = new BitSet();

    /** Linear probing. An entry is a key's hash in the upper 32 bits, and 1 + its position in {@link #keys}; 0 is a free slot. */
    private long[] table = new long[16];

    /** Records a put or a deletion. Keeps the array. */
    void set(byte[] key, boolean live) {
        long hash = hash(key);
        int slot = (int) hash & (table.length - 1);
        for (; table[slot] != 0; slot = (slot + 1) & (table.length - 1)) {
            int position = (int) table[slot] - 1;
            if (table[slot] >>> Integer.SIZE == hash && Arrays.equals(keys.get(position), key)) {
                deleted.set(position, !live);
                return;
            }
        }
        deleted.set(keys.size(), !live);
        keys.add(key);
        table[slot] = hash << Integer.SIZE | keys.size();
        if (keys.size() > table.length / 4 * 3) {
            grow();
        }
    }

    int count() {
        return keys.size() - deleted.cardinality();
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
