package io.kvorum.benchmarks.recording;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a recording one entry at a time, and verifies the checksums. Not thread-safe. */
public final class RecordingReader implements Closeable {
    private static final int MAX_NOTES = 10;

    private final Set<String> notes = new LinkedHashSet<>();
    private final Path path;
    private final FileChannel file;
    private final long size;
    private final Completeness completeness;
    private final Entry.Start start;
    private InputStream in;
    private long position;

    private RecordingReader(Path path, FileChannel file) throws IOException {
        this.path = path;
        this.file = file;
        size = file.size();
        in = new BufferedInputStream(Channels.newInputStream(file));
        completeness = readHeader();
        position = Format.HEADER_BYTES;
        if (!(next() instanceof Entry.Start first)) {
            throw cutOff();
        }
        start = first;
    }

    /** Opens a file. Throws {@link RecordingException} if it is not a recording, too new, cut off or damaged. */
    public static RecordingReader open(Path path) throws IOException {
        if (!isRecording(path)) {
            throw new RecordingException(path + " is not a recording; create one with 'kvorum-workload record'");
        }
        FileChannel file = FileChannel.open(path);
        try {
            return new RecordingReader(path, file);
        } catch (IOException unusable) {
            file.close();
            throw unusable;
        }
    }

    /** Looks only at the first bytes. */
    public static boolean isRecording(Path path) throws IOException {
        if (!Files.isRegularFile(path) || Files.size(path) < Long.BYTES) {
            return false;
        } else if (!Files.isReadable(path)) {
            throw new RecordingException("cannot read the file " + path + "; check its permissions");
        }
        try (DataInputStream in = new DataInputStream(Files.newInputStream(path))) {
            return in.readLong() == Format.MAGIC;
        }
    }

    private Completeness readHeader() throws IOException {
        if (size < Format.HEADER_BYTES) {
            throw cutOff();
        }
        ByteBuffer header = ByteBuffer.wrap(in.readNBytes(Format.HEADER_BYTES));
        int number = header.position(Long.BYTES).getInt();
        if (number > Format.NUMBER) {
            throw new RecordingException(path + " has format " + number + ", but this release reads only format "
                    + Format.NUMBER + "; use the release that recorded it");
        }
        int code = header.getInt();
        Completeness stored = Arrays.stream(Completeness.values())
                .filter(known -> known.code == code)
                .findAny()
                .orElseThrow(this::damaged);
        long length = header.getLong();
        if (!Format.header(stored, length).equals(header.rewind())) {
            throw damaged();
        }
        if (size < length) {
            throw cutOff();
        }
        return stored;
    }

    public Path path() {
        return path;
    }

    public Entry.Start start() {
        return start;
    }

    public Completeness completeness() {
        return completeness;
    }

    /** Says why the recording is incomplete, with the recorder's notes that have been read so far. Empty if it is complete. */
    public String problem() {
        return completeness.problem() + (notes.isEmpty() ? "" : " (" + String.join("; ", notes) + ")");
    }

    /** The file's length in bytes. */
    public long size() {
        return size;
    }

    /** The position of the next entry, in bytes. */
    public long position() {
        return position;
    }

    /** Continues at an earlier result of {@link #position}. */
    public void seek(long entryPosition) throws IOException {
        if (entryPosition != position) {
            in = new BufferedInputStream(Channels.newInputStream(file.position(entryPosition)));
            position = entryPosition;
        }
    }

    /** Returns the entry at an earlier result of {@link #position}, and continues after it. */
    public <T extends Entry> T read(long entryPosition, Class<T> type) throws IOException {
        seek(entryPosition);
        Entry entry = next();
        if (!type.isInstance(entry)) {
            throw damaged();
        }
        return type.cast(entry);
    }

    /** Returns null at the end. An incomplete recording ends with its last whole entry. */
    public @Nullable Entry next() throws IOException {
        long remaining = size - position - Format.FRAME_BYTES;
        if (remaining < 0) {
            return end();
        }
        ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(Format.FRAME_BYTES));
        int length = frame.getInt();
        if (frame.getInt() != Format.checksum(frame.array(), Integer.BYTES) || length < 0) {
            throw damaged();
        }
        if (length > remaining) {
            return end();
        }
        byte[] bytes = new byte[length];
        if (in.readNBytes(bytes, 0, length) < length || frame.getInt() != Format.checksum(bytes, length)) {
            throw damaged();
        }
        try {
            Entry entry = Format.decode(bytes);
            position += Format.FRAME_BYTES + (long) length;
            if (entry instanceof Entry.Close note && note.call() == Entry.NOTE && notes.size() < MAX_NOTES) {
                notes.add(note.description());
            }
            return entry;
        } catch (InvalidProtocolBufferException malformed) {
            throw damaged();
        }
    }

    private @Nullable Entry end() throws RecordingException {
        if (position < size && completeness == Completeness.COMPLETE) {
            throw damaged();
        }
        position = size;
        return null;
    }

    private RecordingException cutOff() {
        return new RecordingException(path + " is cut off after " + size + " bytes; copy it again, or record again");
    }

    private RecordingException damaged() {
        return new RecordingException(path + " is damaged at byte " + position + "; copy it again, or record again");
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
