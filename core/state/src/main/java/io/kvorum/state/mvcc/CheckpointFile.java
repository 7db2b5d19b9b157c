package io.kvorum.state.mvcc;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Where a member keeps an {@link IndexCheckpoint}. The node lends it, so that the state names no file and a simulation can keep it in
 * memory. One thread at a time; all methods may block.
 */
public interface CheckpointFile {
    /** Length of the checkpoint in bytes; 0 if there is none. */
    long size() throws IOException;

    /** Reads the checkpoint from its start. */
    InputStream read() throws IOException;

    /** Writes to the end of the next checkpoint, which is made beside the present one if it is missing. */
    OutputStream appendToDraft() throws IOException;

    /** Puts the draft, whose stream is closed, in the place of the checkpoint. */
    void commitDraft() throws IOException;

    /** Removes the draft if there is one. */
    void deleteDraft() throws IOException;

    /** Removes the checkpoint if there is one. */
    void delete() throws IOException;
}
