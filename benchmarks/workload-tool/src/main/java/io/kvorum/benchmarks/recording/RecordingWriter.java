package io.kvorum.benchmarks.recording;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Writes a recording. The file is marked as unfinished until {@link #finish} is called. Not thread-safe. */
public final class RecordingWriter implements Closeable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final VolumeFile file;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private long position;

    /** Writes to an empty file, which is closed with this writer. */
    public RecordingWriter(VolumeFile file, Entry.Start start) throws IOException {
        this.file = file;
        buffer.write(Format.header(Completeness.UNFINISHED, 0).array());
        append(start);
    }

    public static RecordingWriter create(Path path, Entry.Start start) throws IOException {
        return new RecordingWriter(createFile(path), start);
    }

    /** Creates a file that only its owner can read. Never replaces a file. */
    public static VolumeFile createFile(Path path) throws IOException {
        try {
            return Volume.local().open(path, Volume.Mode.CREATE_NEW);
        } catch (FileAlreadyExistsException exists) {
            throw new RecordingException(path + " already exists; delete it or choose another name");
        } catch (NoSuchFileException | AccessDeniedException unusable) {
            throw new RecordingException("cannot create " + path + "; check that its directory exists and is writable");
        }
    }

    public void append(Entry entry) throws IOException {
        byte[] bytes = Format.encode(entry);
        ByteBuffer frame = ByteBuffer.allocate(Format.FRAME_BYTES).putInt(bytes.length);
        frame.putInt(Format.checksum(frame.array(), Integer.BYTES)).putInt(Format.checksum(bytes, bytes.length));
        buffer.write(frame.array());
        // In pieces, because the buffer would keep the size of the largest entry.
        for (int offset = 0; offset < bytes.length; offset += BUFFER_BYTES) {
            buffer.write(bytes, offset, Math.min(BUFFER_BYTES, bytes.length - offset));
            if (buffer.size() >= BUFFER_BYTES) {
                flush();
            }
        }
    }

    public void flush() throws IOException {
        file.write(ByteBuffer.wrap(buffer.toByteArray()), position);
        position += buffer.size();
        buffer.reset();
    }

    /** Ends the recording. After a failed write, pass {@link Completeness#WRITE_FAILED}, which needs no disk space. */
    public void finish(Completeness completeness) throws IOException {
        if (completeness != Completeness.WRITE_FAILED) {
            flush();
            file.sync();
        }
        file.write(Format.header(completeness, file.length()), 0);
        file.sync();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
