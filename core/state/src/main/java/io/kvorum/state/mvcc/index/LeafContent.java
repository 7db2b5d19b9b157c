package io.kvorum.state.mvcc.index;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an {@link IndexLeaf} at one moment, and their form in a checkpoint. Arrays are stored as they are in memory, so reading a
 * leaf compares no keys.
 *
 * <p>{@code keys}, {@code ends} and {@code chains} are shared with the leaf, whose writer may append to them. Appended data is ignored: it
 * lies beyond the slots of {@code order}, or is not older than {@code revisions}.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or hashed
record LeafContent(
        byte[] order,
        byte[] keys,
        int prefixLength,
        int @Nullable [] ends,
        int width,
        int live,
        PackedRevisions revisions,
        RevisionChain @Nullable [] chains) {
    // In a checkpoint, each older revision begins with one of these; a zero ends the chain.
    private static final int PUT = 1;
    private static final int DELETION = 2;

    void writeTo(CodedOutputStream out) throws IOException {
        boolean sorted = Arrays.equals(order, IndexLeaf.inSlotOrder(order.length));
        out.writeUInt32NoTag(order.length);
        out.writeBoolNoTag(sorted);
        if (!sorted) {
            out.writeRawBytes(order);
        }
        out.writeUInt32NoTag(prefixLength);
        out.writeUInt32NoTag(width);
        revisions.writeTo(out);
        out.writeBoolNoTag(ends != null);
        int keysEnd = prefixLength + order.length * width;
        for (int slot = 0; ends != null && slot < order.length; slot++) {
            keysEnd = ends[slot];
            out.writeUInt32NoTag(keysEnd);
        }
        out.writeUInt32NoTag(keysEnd);
        out.writeRawBytes(keys, 0, keysEnd);
        out.writeBoolNoTag(chains != null);
        for (int slot = 0; chains != null && slot < order.length; slot++) {
            if (chains[slot] != null) {
                writeChain(chains[slot], revisions.main(slot), revisions.sub(slot), out);
            }
            out.writeUInt32NoTag(0);
        }
    }

    private static void writeChain(RevisionChain chain, long newestMain, int newestSub, CodedOutputStream out)
            throws IOException {
        long previous = 0;
        for (RevisionChain block : chain.blocks()) {
            for (int i = block.first(); i < block.end() && block.isSeen(i, newestMain, newestSub); i++) {
                out.writeUInt32NoTag(block.deleted(i) ? DELETION : PUT);
                out.writeUInt64NoTag(block.main(i) - previous);
                out.writeUInt32NoTag(block.sub(i));
                previous = block.main(i);
            }
        }
    }

    static IndexLeaf readLeaf(CodedInputStream in) throws IOException {
        int size = in.readUInt32();
        byte[] order = in.readBool() ? IndexLeaf.inSlotOrder(size) : in.readRawBytes(size);
        int prefixLength = in.readUInt32();
        int width = in.readUInt32();
        PackedRevisions revisions = PackedRevisions.readFrom(in);
        int[] ends = in.readBool() ? new int[revisions.capacity()] : null;
        for (int slot = 0; ends != null && slot < size; slot++) {
            ends[slot] = in.readUInt32();
        }
        byte[] keys = in.readByteArray();
        RevisionChain[] chains = in.readBool() ? new RevisionChain[revisions.capacity()] : null;
        for (int slot = 0; chains != null && slot < size; slot++) {
            chains[slot] = readChain(in);
        }
        return new IndexLeaf(order, keys, prefixLength, ends, width, revisions, chains);
    }

    private static @Nullable RevisionChain readChain(CodedInputStream in) throws IOException {
        RevisionChain chain = null;
        long main = 0;
        for (int kind = in.readUInt32(); kind != 0; kind = in.readUInt32()) {
            main += in.readUInt64();
            int sub = in.readUInt32();
            chain = chain == null
                    ? RevisionChain.of(main, sub, kind == DELETION)
                    : chain.append(main, sub, kind == DELETION);
        }
        return chain;
    }
}
