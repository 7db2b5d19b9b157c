package io.kvorum.state.mvcc.index;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;

/**
 * The newest revision of each slot of a leaf, in as few bits as the largest numbers of that leaf need. A key that was written once takes
 * about 4 bytes here; plain numbers would take 28.
 *
 * <p>The layout of an instance never changes, so a reader that races with the writer may see wrong numbers but stays within the array.
 * The stamp of {@link IndexLeaf} tells the reader to retry.
 */
final class PackedRevisions {
    /** Widths grow in steps, so that a number that counts up causes few copies. */
    private static final int WIDTH_STEP = 4;

    private final long[] words;
    private final byte capacity;
    private final byte mainBits;
    private final byte subBits;

    /** The width of the create revision XOR the main revision: 0 if no key was written twice. */
    private final byte createBits;

    private final byte versionBits;

    /** An instance whose slots hold only zeros. */
    PackedRevisions(int capacity) {
        this(capacity, 0, 0, 0, 0);
    }

    private PackedRevisions(int capacity, int mainBits, int subBits, int createBits, int versionBits) {
        this.capacity = (byte) capacity;
        this.mainBits = (byte) mainBits;
        this.subBits = (byte) subBits;
        this.createBits = (byte) createBits;
        this.versionBits = (byte) versionBits;
        this.words = new long[(position(capacity) + Long.SIZE - 1) / Long.SIZE];
    }

    long bytes() {
        return (long) Long.BYTES * words.length;
    }

    int capacity() {
        return capacity;
    }

    long main(int slot) {
        return read(position(slot), mainBits);
    }

    int sub(int slot) {
        return (int) read(position(slot) + mainBits, subBits);
    }

    long createRevision(int slot) {
        return main(slot) ^ read(position(slot) + mainBits + subBits, createBits);
    }

    long version(int slot) {
        return read(position(slot + 1) - versionBits, versionBits);
    }

    /** Returns this instance if the numbers fit into a slot, otherwise a wider copy of its first {@code size} slots. */
    PackedRevisions withRoomFor(int size, long main, int sub, long createRevision, long version) {
        int newMainBits = widened(mainBits, main);
        int newSubBits = widened(subBits, sub);
        int newCreateBits = widened(createBits, main ^ createRevision);
        int newVersionBits = widened(versionBits, version);
        if (newMainBits + newSubBits + newCreateBits + newVersionBits == position(1)) {
            return this;
        }
        PackedRevisions wider = new PackedRevisions(capacity, newMainBits, newSubBits, newCreateBits, newVersionBits);
        for (int slot = 0; slot < size; slot++) {
            wider.set(slot, main(slot), sub(slot), createRevision(slot), version(slot));
        }
        return wider;
    }

    /** Returns a copy with more slots. */
    PackedRevisions withCapacity(int slots) {
        PackedRevisions longer = new PackedRevisions(slots, mainBits, subBits, createBits, versionBits);
        System.arraycopy(words, 0, longer.words, 0, words.length);
        return longer;
    }

    /** The numbers must {@linkplain #withRoomFor fit}. */
    void set(int slot, long main, int sub, long createRevision, long version) {
        int at = position(slot);
        write(at, mainBits, main);
        write(at + mainBits, subBits, sub);
        write(at + mainBits + subBits, createBits, main ^ createRevision);
        write(at + mainBits + subBits + createBits, versionBits, version);
    }

    private static int widened(int bits, long number) {
        if (bits == Long.SIZE || number >>> bits == 0) {
            return bits;
        }
        int needed = Long.SIZE - Long.numberOfLeadingZeros(number);
        return (needed + WIDTH_STEP - 1) / WIDTH_STEP * WIDTH_STEP;
    }

    /** The first bit of a slot. */
    private int position(int slot) {
        return slot * (mainBits + subBits + createBits + versionBits);
    }

    private long read(int position, int bits) {
        if (bits == 0) {
            return 0;
        }
        int word = position >>> 6;
        int shift = position & 63;
        long number = words[word] >>> shift;
        if (shift + bits > Long.SIZE) {
            number |= words[word + 1] << (Long.SIZE - shift);
        }
        return number & mask(bits);
    }

    private void write(int position, int bits, long number) {
        if (bits == 0) {
            return;
        }
        int word = position >>> 6;
        int shift = position & 63;
        words[word] = (words[word] & ~(mask(bits) << shift)) | (number << shift);
        if (shift + bits > Long.SIZE) {
            words[word + 1] = (words[word + 1] & ~mask(shift + bits - Long.SIZE)) | (number >>> (Long.SIZE - shift));
        }
    }

    private static long mask(int bits) {
        return -1L >>> (Long.SIZE - bits);
    }

    void writeTo(CodedOutputStream out) throws IOException {
        out.writeRawBytes(new byte[] {capacity, mainBits, subBits, createBits, versionBits});
        for (long word : words) {
            out.writeFixed64NoTag(word);
        }
    }

    static PackedRevisions readFrom(CodedInputStream in) throws IOException {
        PackedRevisions read = new PackedRevisions(
                in.readRawByte(), in.readRawByte(), in.readRawByte(), in.readRawByte(), in.readRawByte());
        for (int i = 0; i < read.words.length; i++) {
            read.words[i] = in.readFixed64();
        }
        return read;
    }
}
