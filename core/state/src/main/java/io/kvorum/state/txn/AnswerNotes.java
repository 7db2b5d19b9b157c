package io.kvorum.state.txn;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageCorruptionException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;

/**
 * What a command did, as far as its answer depends on it: the history has the rest.
 *
 * <pre>
 * revision · number of operations · changes of each · choices (length, bytes); numbers are varints
 * </pre>
 *
 * @param newRevision revision of the command's changes if it has any
 * @param changesAfter as of {@link WriteOperations#changesAfter()}
 * @param choices as of {@link ChosenBranch#choices()}
 */
record AnswerNotes(long newRevision, int[] changesAfter, BitSet choices) {
    Bytes encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeUInt64NoTag(newRevision);
            out.writeUInt32NoTag(changesAfter.length);
            int before = 0;
            for (int after : changesAfter) {
                out.writeUInt32NoTag(after - before);
                before = after;
            }
            out.writeByteArrayNoTag(choices.toByteArray());
            out.flush();
        } catch (IOException impossible) {
            throw new UncheckedIOException("failed to write to an in-memory buffer", impossible);
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    static AnswerNotes decode(Bytes notes) {
        CodedInputStream in = CodedInputStream.newInstance(notes.toByteBuffer());
        try {
            long revision = in.readUInt64();
            int[] changesAfter = new int[in.readUInt32()];
            int before = 0;
            for (int i = 0; i < changesAfter.length; i++) {
                before += in.readUInt32();
                changesAfter[i] = before;
            }
            return new AnswerNotes(revision, changesAfter, BitSet.valueOf(in.readByteArray()));
        } catch (IOException damaged) {
            throw new StorageCorruptionException("cannot parse the stored record of a command's response", damaged);
        }
    }
}
