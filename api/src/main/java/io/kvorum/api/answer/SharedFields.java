package io.kvorum.api.answer;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes length-delimited fields without copying large contents. A content that is part of a larger array, as a storage may return it,
 * is still copied: the memory budgets charge an encoding's size, so it must keep no other bytes alive.
 */
final class SharedFields {
    /** Sharing takes about 200 bytes of objects, and smaller contents are as fast to copy. */
    private static final int COPIED_BYTES_MAX = 2048;

    private SharedFields() {}

    /** Encodes one field; nothing if the content is null. */
    static ByteString encode(int field, ByteString content) {
        return content == null ? ByteString.EMPTY : encodeAll(field, List.of(content));
    }

    /** Encodes a repeated field. The contents between two shared ones are copied into one array. */
    static ByteString encodeAll(int field, List<ByteString> contents) {
        ByteString encoded = ByteString.EMPTY;
        int next = 0;
        for (int i = 0; i < contents.size(); i++) {
            ByteString content = contents.get(i);
            if (content.size() > COPIED_BYTES_MAX && isWholeArrays(content)) {
                encoded = encoded.concat(
                        copy(field, contents.subList(next, i), content.size()).concat(content));
                next = i + 1;
            }
        }
        return encoded.concat(copy(field, contents.subList(next, contents.size()), 0));
    }

    private static boolean isWholeArrays(ByteString content) {
        ArrayBytes arrays = new ArrayBytes();
        try {
            UnsafeByteOperations.unsafeWriteTo(content, arrays);
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
        return arrays.total == content.size();
    }

    /** @param sharedBytes unless 0, the array ends with the tag and length of one more field */
    private static ByteString copy(int field, List<ByteString> contents, int sharedBytes) {
        long start = sharedBytes == 0 ? 0 : Wire.delimitedSize(field, sharedBytes) - sharedBytes;
        byte[] bytes = new byte[Wire.messageSize(Wire.rowsSize(field, contents) + start)];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            Wire.writeRows(out, field, contents);
            if (sharedBytes > 0) {
                Wire.writeDelimitedStart(out, field, sharedBytes);
            }
        } catch (IOException cause) {
            throw new IllegalStateException("fields are longer than their computed sizes", cause);
        }
        out.checkNoSpaceLeft();
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    /** Adds up the lengths of the arrays that a byte string lends. Other pieces count as nothing, so such a content is copied. */
    private static final class ArrayBytes extends ByteOutput {
        private long total;

        @Override
        public void writeLazy(byte[] array, int offset, int length) {
            total += array.length;
        }

        @Override
        public void writeLazy(ByteBuffer buffer) {}

        @Override
        public void write(ByteBuffer buffer) {}

        @Override
        public void write(byte[] array, int offset, int length) {}

        @Override
        public void write(byte value) {}
    }
}
