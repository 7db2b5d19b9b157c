package io.kvorum.state.mvcc;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;

/** A checkpoint on the heap, for simulated members. */
final class MemoryCheckpoint implements CheckpointFile {
    private final ByteArrayOutputStream draft = new ByteArrayOutputStream();
    private byte[] content = {};

    @Override
    public long size() {
        return content.length;
    }

    @Override
    public InputStream read() {
        return new ByteArrayInputStream(content);
    }

    @Override
    public Content open() {
        return Content.of(content);
    }

    @Override
    public OutputStream appendToDraft() {
        return draft;
    }

    @Override
    public void commitDraft() {
        content = draft.toByteArray();
        draft.reset();
    }

    @Override
    public void deleteDraft() {
        draft.reset();
    }

    @Override
    public void delete() {
        content = new byte[0];
    }
}
