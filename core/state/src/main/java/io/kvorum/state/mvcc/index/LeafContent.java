package io.kvorum.state.mvcc.index;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an {@link IndexLeaf} at one moment, and their form in a checkpoint. Arrays are stored as they are in memory, so reading a
 * leaf compares no keys. Only a {@link DeletedPut} is stored differently, as the last of its key's older revisions.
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
        withoutDeletedPuts().writeTo(out);
        out.writeBoolNoTag(ends != null);
        int keysEnd = prefixLength + order.length * width;
        for (int slot = 0; ends != null && slot < order.length; slot++) {
            keysEnd = ends[slot];
            out.writeUInt32NoTag(keysEnd);
        }
        out.writeUInt32NoTag(keysEnd);
        out.writeRawBytes(keys, 0, keysEnd);
        boolean hasOlder = chains != null || live < order.length;
        out.writeBoolNoTag(hasOlder);
        for (int slot = 0; hasOlder && slot < order.length; slot++) {
            writeOlderRevisions(slot, out);
        }
    }

    private PackedRevisions withoutDeletedPuts() {
        if (live == order.length) {
            return revisions;
        }
        PackedRevisions plain = revisions.withCapacity(revisions.capacity());
        for (int slot = 0; slot < order.length; slot++) {
            if (revisions.version(slot) == 0) {
                plain = withDeletedPut(plain, order.length, slot, DeletedPut.NONE);
            }
        }
        return plain;
    }

    private static PackedRevisions withDeletedPut(PackedRevisions revisions, int size, int slot, long put) {
        long main = revisions.main(slot);
        int sub = revisions.sub(slot);
        PackedRevisions fitting = revisions.withRoomFor(size, main, sub, put, 0);
        fitting.set(slot, main, sub, put, 0);
        return fitting;
    }

    private void writeOlderRevisions(int slot, CodedOutputStream out) throws IOException {
        long put = DeletedPut.in(revisions, slot);
        long endMain = put == DeletedPut.NONE ? revisions.main(slot) : DeletedPut.main(put);
        int endSub = put == DeletedPut.NONE ? revisions.sub(slot) : DeletedPut.sub(put);
        long previous = 0;
        if (chains != null && chains[slot] != null) {
            for (RevisionChain block : chains[slot].blocks()) {
                for (int i = block.first(); i < block.end() && block.isSeen(i, endMain, endSub); i++) {
                    writeRevision(block.deleted(i) ? DELETION : PUT, block.main(i) - previous, block.sub(i), out);
                    previous = block.main(i);
                }
            }
        }
        if (put != DeletedPut.NONE) {
            writeRevision(PUT, endMain - previous, endSub, out);
        }
        out.writeUInt32NoTag(0);
    }

    private static void writeRevision(int kind, long distance, int sub, CodedOutputStream out) throws IOException {
        out.writeUInt32NoTag(kind);
        out.writeUInt64NoTag(distance);
        out.writeUInt32NoTag(sub);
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
        boolean hasOlder = in.readBool();
        RevisionChain[] chains = null;
        for (int slot = 0; hasOlder && slot < size; slot++) {
            RevisionChain chain = null;
            long main = 0;
            for (int kind = in.readUInt32(); kind != 0; ) {
                main += in.readUInt64();
                int sub = in.readUInt32();
                boolean deleted = kind == DELETION;
                kind = in.readUInt32();
                boolean isDeletedPut = kind == 0 && !deleted && revisions.version(slot) == 0;
                long put = isDeletedPut ? DeletedPut.of(main, sub) : DeletedPut.NONE;
                if (put == DeletedPut.NONE) {
                    chain = RevisionChain.extend(chain, main, sub, deleted);
                } else {
                    revisions = withDeletedPut(revisions, size, slot, put);
                }
            }
            if (chain != null) {
                chains = chains == null ? new RevisionChain[revisions.capacity()] : chains;
                chains[slot] = chain;
            }
        }
        return new IndexLeaf(order, keys, prefixLength, ends, width, revisions, chains);
    }
}
