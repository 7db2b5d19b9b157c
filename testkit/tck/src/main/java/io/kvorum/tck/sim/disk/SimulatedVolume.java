package io.kvorum.tck.sim.disk;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFullException;
import io.kvorum.spi.volume.VolumeLockedException;
import io.kvorum.tck.sim.disk.DiskStep.Kind;
import io.kvorum.tck.sim.disk.FileTree.Name;
import io.kvorum.tck.sim.disk.FileTree.Node;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** See {@link SimulatedDisk#volume}. */
record SimulatedVolume(SimulatedDisk disk, FileTree tree, int life) implements Volume {
    private interface Operation {
        void run() throws IOException;
    }

    @Override
    public VolumeFile open(Path file, Mode mode) throws IOException {
        synchronized (disk) {
            if (mode == Mode.CREATE_NEW || (mode == Mode.CREATE && !exists(file))) {
                create(file, false);
            }
            if (isDirectory(file)) {
                throw new FileSystemException(file + ": Is a directory");
            }
            return new Handle(this, file, mode != Mode.READ && mode != Mode.READ_UNINTERRUPTIBLY);
        }
    }

    @Override
    public boolean exists(Path path) {
        return find(path).isPresent();
    }

    @Override
    public boolean isDirectory(Path path) {
        return find(path).filter(node -> node.isDirectory).isPresent();
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        synchronized (disk) {
            return exists(directory) ? List.copyOf(directory(directory).entries.keySet()) : List.of();
        }
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        synchronized (disk) {
            if (!isDirectory(directory)) {
                createDirectory(directory.toAbsolutePath().getParent());
                create(directory, true);
            }
        }
    }

    private void create(Path path, boolean isDirectory) throws IOException {
        if (exists(path)) {
            throw new FileAlreadyExistsException(path.toString());
        }
        step(Kind.CREATE, path, () -> tree.change(tree.new Node(isDirectory), List.of(), name(path)));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        step(Kind.RENAME, to, () -> {
            long freed = exists(to) ? removable(to).allocatedBytes() : 0;
            tree.change(closed(from), name(from), name(to));
            disk.release(freed);
        });
    }

    @Override
    public boolean delete(Path path) throws IOException {
        synchronized (disk) {
            if (!exists(path)) {
                return false;
            }
            Node node = removable(path);
            step(Kind.DELETE, path, () -> {
                tree.change(node, name(path), List.of());
                disk.release(node.allocatedBytes());
            });
        }
        disk.announceSpace();
        return true;
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        step(Kind.SYNC, directory, () -> tree.sync(directory(directory)));
    }

    @Override
    public long usableBytes(Path path) {
        return disk.free();
    }

    @Override
    public void awaitSpace() throws IOException {
        if (!disk.mayFreeSpace()) {
            throw injected(new IOException("the disk stays full"));
        }
    }

    @Override
    public boolean overwritesInPlace(Path directory) {
        return true;
    }

    @Override
    public String identity(Path path) {
        return find(path).map(node -> node.identity).orElse("");
    }

    @Override
    public Closeable lock(Path file, boolean shared) throws IOException {
        synchronized (disk) {
            if (exists(file) && existing(file).locked) {
                throw new VolumeLockedException(file, ProcessHandle.current().pid());
            }
            Handle handle = (Handle) open(file, shared ? Mode.READ : Mode.CREATE);
            handle.node.locked = true;
            handle.locks = true;
            return handle;
        }
    }

    /** The cause tells a simulation that a member may stop because of this failure. */
    private static IOException injected(IOException failure) {
        failure.initCause(new DiskFailure("injected fault"));
        return failure;
    }

    private Optional<Node> find(Path path) {
        synchronized (disk) {
            disk.requireLife(life);
            return tree.find(path);
        }
    }

    private Node existing(Path path) throws IOException {
        return find(path).orElseThrow(() -> new NoSuchFileException(path.toString()));
    }

    private Node directory(Path path) throws IOException {
        if (!existing(path).isDirectory) {
            throw new NotDirectoryException(path.toString());
        }
        return existing(path);
    }

    private Node closed(Path path) throws IOException {
        if (existing(path).isOpen()) {
            throw new FileSystemException(path + " is open, so Windows would not delete, rename or replace it");
        }
        return existing(path);
    }

    private Node removable(Path path) throws IOException {
        if (!existing(path).entries.isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
        return closed(path);
    }

    private List<Name> name(Path path) throws IOException {
        return List.of(new Name(
                directory(path.toAbsolutePath().getParent()), path.getFileName().toString()));
    }

    private void step(Kind kind, Path path, Operation operation) throws IOException {
        synchronized (disk) {
            disk.requireLife(life);
            disk.before(kind, path);
            disk.requireLife(life);
            operation.run();
            disk.after(kind, path);
        }
    }

    private static final class Handle implements VolumeFile {
        private final SimulatedVolume volume;
        private final SimulatedDisk disk;
        private final Path path;
        private final Node node;
        private final boolean writable;
        private boolean locks;
        private boolean closed;

        Handle(SimulatedVolume volume, Path path, boolean writable) throws IOException {
            this.volume = volume;
            this.disk = volume.disk;
            this.path = path;
            this.node = volume.existing(path);
            this.writable = writable;
            node.handles++;
        }

        private CachedPages content() throws IOException {
            disk.requireLife(volume.life);
            if (closed) {
                throw new ClosedChannelException();
            }
            return node.content;
        }

        @Override
        public long length() throws IOException {
            synchronized (disk) {
                return content().length();
            }
        }

        @Override
        public boolean read(ByteBuffer target, long position) throws IOException {
            synchronized (disk) {
                return content().read(target, position);
            }
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            modify(Kind.WRITE, () -> {
                if (disk.takeWriteFailure()) {
                    throw injected(new IOException("write to " + path + " failed"));
                }
                content().write(source, position, disk.free());
            });
            if (source.hasRemaining()) {
                throw injected(new VolumeFullException(path + ": No space left on device"));
            }
        }

        @Override
        public void truncate(long length) throws IOException {
            modify(Kind.TRUNCATE, () -> content().truncate(length));
        }

        private void modify(Kind kind, Operation operation) throws IOException {
            if (!writable) {
                throw new NonWritableChannelException();
            }
            volume.step(kind, path, () -> {
                long before = node.content.allocatedBytes();
                operation.run();
                disk.release(before - node.content.allocatedBytes());
            });
        }

        @Override
        public void sync() throws IOException {
            volume.step(Kind.SYNC, path, () -> {
                if (disk.takeSyncFailure()) {
                    content().breakSync();
                    throw injected(new IOException("sync of " + path + " failed"));
                }
                content().sync();
            });
        }

        @Override
        public void close() {
            synchronized (disk) {
                if (!closed && disk.life() == volume.life) {
                    node.handles--;
                    node.locked &= !locks;
                }
                closed = true;
            }
        }
    }
}
