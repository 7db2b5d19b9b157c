package io.kvorum.storage.mapdb;

import io.kvorum.storage.mapdb.disk.DiskFullException;
import io.kvorum.storage.mapdb.disk.StoreFile;
import io.kvorum.storage.mapdb.disk.StoreFiles;
import io.kvorum.storage.mapdb.disk.StoreReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Files that fail when they are told to: a write, a sync, or everything that needs space; or that keep other bytes. */
public final class FaultyFiles implements StoreFiles {
    private final StoreFiles files;
    private volatile boolean failNextWrite;
    private volatile boolean failNextSync;
    private volatile long spaceLeft = Long.MAX_VALUE;
    private volatile long usableBytes = Long.MAX_VALUE;
    private volatile String fullName;
    private volatile String spoiledName;
    private final Map<Path, StoreReader> readers = new ConcurrentHashMap<>();

    public FaultyFiles(StoreFiles files) {
        this.files = files;
    }

    void failNextWrite() {
        failNextWrite = true;
    }

    void failNextSync() {
        failNextSync = true;
    }

    /** From now on, {@code bytes} can be written and no more. */
    void leaveSpace(long bytes) {
        spaceLeft = bytes;
    }

    /** Sets the free space that the disk reports, without limiting writes. */
    public void reportUsableBytes(long bytes) {
        usableBytes = bytes;
    }

    /** The next write at the start of the named file finds the disk full after one byte. */
    public void fillDiskOnceAtStartOf(String name) {
        fullName = name;
    }

    public boolean isFullDiskPending() {
        return fullName != null;
    }

    long spaceLeft() {
        return spaceLeft;
    }

    /** From now on, what is written to files whose name begins so is not what they keep. */
    public void spoil(String nameStart) {
        spoiledName = nameStart;
    }

    /** Whether the file, which may have been deleted since, is still open for reading. */
    boolean isReadable(Path file) {
        try {
            return readers.get(file).read(new byte[1], 0);
        } catch (IOException closed) {
            return false;
        }
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        files.createDirectory(directory);
    }

    @Override
    public StoreFile open(Path file) throws IOException {
        return new FaultyFile(files.open(file), file.getFileName().toString());
    }

    @Override
    public StoreReader reader(Path file) throws IOException {
        StoreReader reader = files.reader(file);
        readers.put(file, reader);
        return reader;
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return files.exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return files.list(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        files.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        files.delete(path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        files.syncDirectory(directory);
    }

    @Override
    public long usableBytes(Path directory) {
        return usableBytes;
    }

    private final class FaultyFile implements StoreFile {
        private final StoreFile file;
        private final String name;

        private FaultyFile(StoreFile file, String name) {
            this.file = file;
            this.name = name;
        }

        @Override
        public long length() throws IOException {
            return file.length();
        }

        @Override
        public void read(ByteBuffer target, long position) throws IOException {
            file.read(target, position);
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            if (failNextWrite) {
                failNextWrite = false;
                throw new IOException("a write was made to fail");
            }
            if (position == 0 && name.equals(fullName)) {
                fullName = null;
                file.write(ByteBuffer.wrap(new byte[] {source.get()}), position);
                throw new DiskFullException("No space left on device");
            }
            if (source.remaining() > spaceLeft) {
                source.limit(source.position() + (int) spaceLeft);
                file.write(source, position);
                spaceLeft = 0;
                throw new IOException("No space left on device");
            }
            spaceLeft -= source.remaining();
            file.write(source, position);
            if (spoiledName != null && name.startsWith(spoiledName)) {
                file.write(ByteBuffer.wrap(new byte[] {77}), position);
            }
        }

        @Override
        public void extend(long length) throws IOException {
            file.extend(length);
        }

        @Override
        public void sync() throws IOException {
            if (failNextSync) {
                failNextSync = false;
                throw new IOException("a sync was made to fail");
            }
            file.sync();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
