package io.kvorum.storage.mapdb.allocation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.mapdb.BTreeMap;
import org.mapdb.DataIO;
import org.mapdb.DataInput2;
import org.mapdb.DataOutput2;
import org.mapdb.Serializer;
import org.mapdb.StoreDirect;
import org.mapdb.volume.Volume;

/**
 * The bytes that deleted rows leave in the trees, and that only a rebuild frees. MapDB never reuses the index entry of a deleted value,
 * and never removes a node. So empty leaves are waste, and so are inner nodes, except for a share for each leaf that has rows.
 *
 * @param wastedBytes slightly negative for trees without deletions
 * @param freeBytes the free space in the {@link FreeBitmap}
 */
public record TreeWaste(long wastedBytes, long freeBytes) {
    static final int INDEX_ENTRY_BYTES = Long.BYTES;

    /** Rounded up, so that the size in use errs on the high side. Keys of 17 bytes need about 25. */
    private static final int INNER_BYTES_PER_LEAF = 32;

    private static final long NULL_RECORD = Long.MIN_VALUE;

    /** The start of a serialized node: the number of its keys, and four flags. */
    private record Header(int bits) {
        static Header read(DataInput2 node) {
            try {
                return new Header(DataIO.parity1Get(node.unpackInt()) >>> 1);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }

        int keys() {
            return bits >>> 4;
        }

        boolean isInner() {
            return (bits & 8) != 0;
        }

        boolean isLast() {
            return (bits & 2) != 0;
        }

        /** Two keys are bounds, except at the edges of the tree. The lowest flag marks an upper bound that is a row too. */
        int entries() {
            return keys() - 2 + Integer.bitCount(bits & 7) + (isInner() ? 1 : 0);
        }

        long waste(int nodeBytes) {
            return isInner() || entries() == 0
                    ? INDEX_ENTRY_BYTES + DataIO.roundUp(nodeBytes, StoreInternals.ALIGNMENT)
                    : -INNER_BYTES_PER_LEAF;
        }
    }

    /** Adds the part of the {@link FreeBitmap} that describes this unused space. */
    public static long withBitmapShare(long bytes) {
        return bytes + bytes / (Byte.SIZE * StoreInternals.ALIGNMENT);
    }

    /** The change in the waste if {@code node} is written to a record, which may be new. */
    static long ofReplacing(StoreDirect store, long recid, DataOutput2 node) {
        long before =
                store.getBinaryLong(recid, (old, bytes) -> Header.read(old).waste(bytes));
        return Header.read(new DataInput2.ByteArray(node.buf)).waste(node.pos) - (before == NULL_RECORD ? 0 : before);
    }

    /** Reads the bitmap and all nodes of a store that does not change, but no values. {@code check} throws to stop that. */
    public static TreeWaste count(StoreDirect store, Volume volume, List<BTreeMap<?, ?>> trees, Runnable check) {
        StoreInternals internals = new StoreInternals(store);
        long wasted = internals.indexEntries() * INDEX_ENTRY_BYTES;
        for (BTreeMap<?, ?> tree : trees) {
            wasted += ofSubtree(store, tree, store.get(tree.getRootRecidRecid(), Serializer.RECID), check);
        }
        return new TreeWaste(wasted, new FreeBitmap(store, internals, volume).freeBytes(0, store.getTotalSize()));
    }

    /** The waste in the nodes, minus the index entries of nodes and values. */
    private static long ofSubtree(StoreDirect store, BTreeMap<?, ?> tree, long recid, Runnable check) {
        check.run();
        return store.getBinaryLong(recid, (node, bytes) -> {
            Header header = Header.read(node);
            long wasted = header.waste(bytes) - INDEX_ENTRY_BYTES;
            if (!header.isInner()) {
                return wasted - (tree.getValueInline() ? 0 : (long) header.entries() * INDEX_ENTRY_BYTES);
            }
            if (!header.isLast()) {
                node.unpackLong(); // the link to the next node
            }
            tree.getKeySerializer().valueArrayDeserialize(node, header.keys());
            for (int i = 0; i < header.entries(); i++) {
                wasted += ofSubtree(store, tree, node.unpackLong(), check);
            }
            return wasted;
        });
    }
}
