package io.kvorum.state.mvcc;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Where a member keeps an {@link IndexCheckpoint}. The server provides it, so that the state does not access files and a simulation can
 * keep it in memory. One thread at a time; all methods may block.
 */
public interface CheckpointFile {
    /** Length of the checkpoint in bytes; 0 if there is none. */
    long size() throws IOException;

    /** Reads the checkpoint from its start. */
    InputStream read() throws IOException;

    /** Opens the checkpoint for random access. The content stays the same if the checkpoint is replaced or deleted. */
    Content open() throws IOException;

    /** Appends to the draft of the next checkpoint, and creates the draft if it is missing. The current checkpoint is unaffected. */
    OutputStream appendToDraft() throws IOException;

    /** Replaces the checkpoint with the draft, whose stream must be closed. */
    void commitDraft() throws IOException;

    /** Removes the draft if there is one. */
    void deleteDraft() throws IOException;

    /** Removes the checkpoint if there is one. */
    void delete() throws IOException;

    /** An open checkpoint. */
    interface Content extends Closeable {
        long size();

        /** Reads until {@code target} is full or the content ends. */
        void read(long position, ByteBuffer target) throws IOException;

        /** Content on the heap. */
        static Content of(byte[] bytes) {
            return new Content() {
                @Override
                public long size() {
                    return bytes.length;
                }

                @Override
                public void read(long position, ByteBuffer target) {
                    target.put(bytes, (int) position, Math.min(target.remaining(), bytes.length - (int) position));
                }

                @Override
                public void close() {}
            };
        }
    }
}
