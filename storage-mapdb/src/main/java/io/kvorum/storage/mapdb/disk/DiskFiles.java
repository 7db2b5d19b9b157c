package io.kvorum.storage.mapdb.disk;

import io.kvorum.formats.DirectoryKeys;
import io.kvorum.formats.DiskSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The real file system. Directories get mode 0700 and files 0600 where modes exist. */
public final class DiskFiles implements StoreFiles {
    private static final Set<StandardOpenOption> OPTIONS =
            Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);

    private final boolean posix =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

    private final DirectoryKeys location;

    public DiskFiles() {
        this(DirectoryKeys.NONE);
    }

    private DiskFiles(DirectoryKeys location) {
        this.location = location;
    }

    @Override
    public StoreFiles pinnedTo(Path directory) {
        return new DiskFiles(DirectoryKeys.ofExisting(directory));
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        location.requireUnchanged();
        try {
            Files.createDirectories(directory, mode("rwx------"));
        } catch (IOException failed) {
            throw classify(failed, directory, 0);
        }
    }

    @Override
    public StoreFile open(Path file) throws IOException {
        location.requireUnchanged();
        Path directory = file.toAbsolutePath().getParent();
        try {
            return new DiskFile(FileChannel.open(file, OPTIONS, mode("rw-------")), directory);
        } catch (IOException failed) {
            throw classify(failed, directory, 0);
        }
    }

    @Override
    public long usableBytes(Path directory) {
        return DiskSpace.usableBytes(directory);
    }

    private static IOException classify(IOException failed, Path directory, long neededBytes) {
        boolean full = DiskSpace.reportsFull(failed) || DiskSpace.usableBytes(directory) < neededBytes;
        return full ? new DiskFullException("No space left on device: " + directory) : failed;
    }

    @Override
    public StoreReader reader(Path file) throws IOException {
        location.requireUnchanged();
        return new StoreReader(file);
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        location.requireUnchanged();
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(Path path) throws IOException {
        location.requireUnchanged();
        if (Files.isDirectory(path)) {
            for (String name : list(path)) {
                Files.deleteIfExists(path.resolve(name));
            }
        }
        Files.deleteIfExists(path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private FileAttribute<?>[] mode(String permissions) {
        return posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static final class DiskFile implements StoreFile {
        private final FileChannel channel;

        private final Path directory;

        private DiskFile(FileChannel channel, Path directory) {
            this.channel = channel;
            this.directory = directory;
        }

        @Override
        public long length() throws IOException {
            return channel.size();
        }

        @Override
        public void read(ByteBuffer target, long position) throws IOException {
            long at = position;
            while (target.hasRemaining()) {
                int count = channel.read(target, at);
                if (count < 0) {
                    return;
                }
                at += count;
            }
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            long at = position;
            try {
                while (source.hasRemaining()) {
                    at += channel.write(source, at);
                }
            } catch (IOException failed) {
                throw channel.isOpen() ? classify(failed, directory, source.remaining()) : failed;
            }
        }

        @Override
        public void extend(long length) throws IOException {
            if (channel.size() < length) {
                write(ByteBuffer.allocate(1), length - 1);
            }
        }

        @Override
        public void sync() throws IOException {
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
