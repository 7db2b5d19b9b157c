package io.kvorum.benchmarks.recording;

import com.google.protobuf.Message;
import io.grpc.Status;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Writes a recording. The file is marked as unfinished until {@link #finish} is called. Not thread-safe. */
public final class RecordingWriter implements Closeable {
    private final SeekableByteChannel file;
    private final OutputStream out;
    private long calls;

    /** Writes to an empty file, which is closed with this writer. */
    public RecordingWriter(SeekableByteChannel file, Entry.Start start) throws IOException {
        this.file = file;
        out = new BufferedOutputStream(Channels.newOutputStream(file), 1 << 16);
        out.write(Format.header(Completeness.UNFINISHED, 0).array());
        append(start);
    }

    public static RecordingWriter create(Path path, Entry.Start start) throws IOException {
        return new RecordingWriter(createFile(path), start);
    }

    /** Creates a file that only its owner can read. Never replaces a file. */
    public static FileChannel createFile(Path path) throws IOException {
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                    ? FileChannel.open(
                            path,
                            options,
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                    : FileChannel.open(path, options);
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
        out.write(frame.array());
        out.write(bytes);
    }

    /** Appends a successful call whose timing and response are unknown. It numbers the calls, so do not append others. */
    public void appendCall(String method, Message request) throws IOException {
        long call = ++calls;
        append(new Entry.Open(call, 0, 0, Entry.ADMINISTRATOR, method));
        append(new Entry.Request(call, 0, request.toByteString()));
        append(new Entry.Close(call, 0, Status.Code.OK, ""));
    }

    public void flush() throws IOException {
        out.flush();
    }

    /** Ends the recording. After a failed write, pass {@link Completeness#WRITE_FAILED}, which needs no disk space. */
    public void finish(Completeness completeness) throws IOException {
        if (completeness != Completeness.WRITE_FAILED) {
            flush();
            sync();
        }
        ByteBuffer header = Format.header(completeness, file.size());
        Channels.newOutputStream(file.position(0)).write(header.array());
        sync();
    }

    private void sync() throws IOException {
        if (file instanceof FileChannel channel) {
            channel.force(false);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
