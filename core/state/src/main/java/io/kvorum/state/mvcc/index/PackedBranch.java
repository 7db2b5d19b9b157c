package io.kvorum.state.mvcc.index;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A branch whose children are leaves, in its serialized form from an {@link IndexImage}. Immutable.
 *
 * <p>The bytes are split into chunks, ending with an empty one, because long histories can make a branch too large for its writer to
 * buffer. The chunks are followed by the fields that are needed without unpacking.
 */
final class PackedBranch {
    private final List<byte[]> chunks;
    private final int live;
    private final boolean compactable;
    private volatile long unpackedBytes;

    private PackedBranch(List<byte[]> chunks, int live, boolean compactable) {
        this.chunks = chunks;
        this.live = live;
        this.compactable = compactable;
    }

    static PackedBranch readFrom(CodedInputStream in) throws IOException {
        List<byte[]> chunks = new ArrayList<>(1);
        for (byte[] chunk = in.readByteArray(); chunk.length > 0; chunk = in.readByteArray()) {
            chunks.add(chunk);
            ImageReader.liftLimit(in);
        }
        return new PackedBranch(chunks, in.readUInt32(), in.readBool());
    }

    /** The number of keys that are not deleted. */
    int live() {
        return live;
    }

    /** Whether it has deletions or older revisions. */
    boolean isCompactable() {
        return compactable;
    }

    long size() {
        long size = 0;
        for (byte[] chunk : chunks) {
            size += chunk.length;
        }
        return size;
    }

    /** The estimate of {@link IndexMemory} for the unpacked branch. */
    long unpackedBytes(IndexMemory memory) {
        if (unpackedBytes == 0) {
            unpackedBytes = memory.measure(unpack(), true);
        }
        return unpackedBytes;
    }

    IndexBranch unpack() {
        List<InputStream> parts = new ArrayList<>();
        for (byte[] chunk : chunks) {
            parts.add(new ByteArrayInputStream(chunk));
        }
        CodedInputStream in = CodedInputStream.newInstance(new SequenceInputStream(Collections.enumeration(parts)));
        try {
            byte[][] separators = IndexBranch.readSeparators(in.readUInt32(), in);
            IndexNode[] leaves = new IndexNode[separators.length + 1];
            for (int i = 0; i < leaves.length; i++) {
                ImageReader.liftLimit(in);
                leaves[i] = LeafContent.readLeaf(in);
            }
            return new IndexBranch(separators, leaves);
        } catch (IOException malformed) {
            throw new UncheckedIOException("a checkpoint with a correct checksum has a malformed branch", malformed);
        }
    }

    /** Writes branches in the form that {@link #readFrom} reads. One thread. */
    static final class Writer {
        private static final int CHUNK_BYTES = 64 << 10;

        private final CodedOutputStream out;
        private final CodedOutputStream chunked = CodedOutputStream.newInstance(new Chunks(), CHUNK_BYTES);

        Writer(CodedOutputStream out) {
            this.out = out;
        }

        void write(PackedBranch packed) throws IOException {
            for (byte[] chunk : packed.chunks) {
                out.writeByteArrayNoTag(chunk);
            }
            end(packed.live, packed.compactable);
        }

        void write(IndexBranch overLeaves) throws IOException {
            int live = 0;
            boolean compactable = false;
            overLeaves.writeSeparators(chunked);
            for (int i = 0; i < overLeaves.size(); i++) {
                LeafContent leaf = ((IndexLeaf) overLeaves.child(i)).content();
                leaf.writeTo(chunked);
                live += leaf.live();
                compactable |= leaf.chains() != null || leaf.live() < leaf.order().length;
            }
            chunked.flush();
            end(live, compactable);
        }

        private void end(int live, boolean compactable) throws IOException {
            out.writeUInt32NoTag(0);
            out.writeUInt32NoTag(live);
            out.writeBoolNoTag(compactable);
        }

        /** Emits each write as one chunk. */
        private final class Chunks extends OutputStream {
            @Override
            public void write(int single) throws IOException {
                write(new byte[] {(byte) single});
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                if (length > 0) {
                    out.writeUInt32NoTag(length);
                    out.writeRawBytes(source, offset, length);
                }
            }
        }
    }
}
