package io.kvorum.wal.chronicle.file;

import io.kvorum.formats.DirectoryKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The real file system. */
public final class OperatingSystemFiles implements SegmentFiles {
    /**
     * Space is taken in pieces of a page: larger writes leave larger units in the page cache, and each sync would then
     * write back whole units for single records.
     */
    private static final int PIECE_BYTES = 4096;

    /** The disk gets new space in doses, so that syncs of the segment in use do not queue behind all of it. */
    private static final int FORCED_AT_ONCE_BYTES = 1 << 20;

    /** More than what Chronicle touches before {@link #allocate}: heads, indexes, its table. */
    private static final int TRIAL_BYTES = 1 << 19;

    private static final int TRIAL_PIECE_BYTES = 1 << 16;

    private static final String OWNER_FILE = "rw-------";
    private static final String OWNER_DIRECTORY = "rwx------";

    private final boolean syncs;
    private final Writing writing;
    private final DirectoryKeys location;

    public OperatingSystemFiles() {
        this(true, Writing.MAPPED);
    }

    /**
     * With {@code syncs} false nothing is forced to the disk: what a process wrote survives it, but no loss of power.
     *
     * @param writing how records get into segments; unless it is {@link Writing#EACH} these must have their space by {@link #allocate}
     */
    public OperatingSystemFiles(boolean syncs, Writing writing) {
        this(syncs, writing, DirectoryKeys.NONE);
    }

    private OperatingSystemFiles(boolean syncs, Writing writing, DirectoryKeys location) {
        this.syncs = syncs;
        this.writing = writing;
        this.location = location;
    }

    @Override
    public SegmentFiles pinnedTo(Path directory) {
        return new OperatingSystemFiles(syncs, writing, DirectoryKeys.ofExisting(directory));
    }

    private void force(FileChannel channel, boolean withMetadata) throws IOException {
        if (syncs) {
            channel.force(withMetadata);
        }
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        location.requireUnchanged();
        Files.createDirectories(directory, ownerOnly(directory, OWNER_DIRECTORY));
    }

    @Override
    public void preferInPlace(Path log) {
        FileSystemKind.preferInPlace(log);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    @Override
    public void create(Path file) throws IOException {
        location.requireUnchanged();
        FileChannel.open(
                        file,
                        Set.<OpenOption>of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        ownerOnly(file, OWNER_FILE))
                .close();
    }

    @Override
    public void allocate(Path file, long used, long bytes) throws IOException {
        location.requireUnchanged();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            allocate(channel, used, bytes);
        }
    }

    private void allocate(FileChannel channel, long used, long bytes) throws IOException {
        try {
            ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);
            long position = 0;
            for (; position < used; position += PIECE_BYTES) {
                piece.clear();
                channel.read(piece, position);
                piece.clear();
                channel.write(piece, position);
            }
            ByteBuffer zeros = ByteBuffer.allocateDirect(PIECE_BYTES);
            for (; position < bytes; position += PIECE_BYTES) {
                zeros.clear();
                channel.write(zeros, position);
                if (position % FORCED_AT_ONCE_BYTES == 0) {
                    force(channel, false);
                }
            }
        } catch (IOException failure) {
            throw LackOfSpace.named(failure);
        }
    }

    @Override
    public void replace(Path file, byte[] content) throws IOException {
        location.requireUnchanged();
        Path draft = file.resolveSibling(file.getFileName() + ".tmp");
        Files.deleteIfExists(draft);
        create(draft);
        try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
            ByteBuffer source = ByteBuffer.wrap(content);
            while (source.hasRemaining()) {
                channel.write(source);
            }
            force(channel, true);
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        syncDirectory(file.getParent());
    }

    @Override
    public SegmentFile open(Path file) throws IOException {
        location.requireUnchanged();
        return new ChannelFile(FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE), this);
    }

    @Override
    public SegmentAppender appender(Path segmentDirectory, long segmentBytes) throws IOException {
        boolean inPlace = writing != Writing.EACH && FileSystemKind.writesInPlace(segmentDirectory);
        if (inPlace && writing == Writing.MAPPED) {
            requireSpaceToMap(segmentDirectory);
            location.requireUnchanged();
            return new ChronicleAppender(this, segmentDirectory, segmentBytes);
        }
        Path file = SegmentLayout.file(segmentDirectory);
        create(file);
        return new ChannelAppender(open(file), inPlace);
    }

    /**
     * Chronicle begins with mapped memory that has no space yet, and a system that refuses it ends the process. A quota does not
     * show in what the disk has left, so the space is taken for a moment.
     */
    private void requireSpaceToMap(Path segmentDirectory) throws IOException {
        Path trial = segmentDirectory.resolve("trial");
        create(trial);
        try (SegmentFile file = open(trial)) {
            ByteBuffer piece = ByteBuffer.allocate(TRIAL_PIECE_BYTES);
            for (int position = 0; position < TRIAL_BYTES; position += TRIAL_PIECE_BYTES) {
                file.write(piece.clear(), position);
            }
        } finally {
            Files.delete(trial);
        }
    }

    @Override
    public void protect(Path segmentDirectory) throws IOException {
        if (posix(segmentDirectory)) {
            for (String name : list(segmentDirectory)) {
                Files.setPosixFilePermissions(
                        segmentDirectory.resolve(name), PosixFilePermissions.fromString(OWNER_FILE));
            }
        }
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            force(channel, true);
        }
    }

    @Override
    public void delete(Path segmentDirectory) throws IOException {
        location.requireUnchanged();
        if (!Files.isDirectory(segmentDirectory)) {
            return;
        }
        Files.deleteIfExists(SegmentLayout.file(segmentDirectory));
        for (String name : list(segmentDirectory)) {
            Files.deleteIfExists(segmentDirectory.resolve(name));
        }
        Files.deleteIfExists(segmentDirectory);
    }

    @Override
    public long usableBytes(Path directory) throws IOException {
        return Files.getFileStore(directory).getUsableSpace();
    }

    private static FileAttribute<?>[] ownerOnly(Path path, String permissions) throws IOException {
        return posix(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static boolean posix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** A file by its channel. */
    private record ChannelFile(FileChannel channel, OperatingSystemFiles files) implements SegmentFile {
        @Override
        public void trim(long bytes) throws IOException {
            channel.truncate(bytes);
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return channel.read(target, position);
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            try {
                for (long at = position; source.hasRemaining(); ) {
                    at += channel.write(source, at);
                }
            } catch (IOException failure) {
                throw LackOfSpace.named(failure);
            }
        }

        @Override
        public void force(boolean withMetadata) throws IOException {
            files.force(channel, withMetadata);
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
