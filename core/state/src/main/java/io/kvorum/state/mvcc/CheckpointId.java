package io.kvorum.state.mvcc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;

/**
 * Tells one checkpoint from another. A differential checkpoint begins with that of its full one.
 *
 * @param bytes length of the file
 * @param checksum the last four of them
 */
record CheckpointId(long bytes, int checksum) {
    static final int BYTES = Long.BYTES + Integer.BYTES;

    void writeTo(CodedOutputStream out) throws IOException {
        out.writeFixed64NoTag(bytes);
        out.writeFixed32NoTag(checksum);
    }

    /** Reads an id and tells whether it is this one. */
    boolean isNextIn(CodedInputStream in) throws IOException {
        return in.readFixed64() == bytes && in.readFixed32() == checksum;
    }
}
