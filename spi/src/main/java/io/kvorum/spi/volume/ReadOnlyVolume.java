package io.kvorum.spi.volume;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** See {@link Volumes#readOnly}. */
final class ReadOnlyVolume extends VolumeDecorator {
    private static final int BLOCK_BYTES = 4096;

    /** Handles of one file share an overlay, so they see each other's writes. Guarded by this. */
    private final Map<Path, Overlay> overlays = new HashMap<>();

    ReadOnlyVolume(Volume volume) {
        super(volume);
    }

    @Override
    public synchronized VolumeFile open(Path path, Mode mode) throws IOException {
        Overlay overlay = overlays.get(path);
        if (overlay == null) {
            boolean creates = mode == Mode.CREATE_NEW || (mode == Mode.CREATE && !volume.exists(path));
            overlay = new Overlay(path, creates ? null : volume.open(path, Mode.READ));
            overlays.put(path, overlay);
        }
        overlay.handles++;
        return new VolumeFileDecorator(overlay) {
            private final AtomicBoolean closed = new AtomicBoolean();

            @Override
            public void close() throws IOException {
                if (!closed.getAndSet(true)) {
                    file.close();
                }
            }
        };
    }

    @Override
    public synchronized boolean exists(Path path) {
        return overlays.containsKey(path) || volume.exists(path);
    }

    @Override
    public void createDirectory(Path directory) {}

    @Override
    public void rename(Path from, Path to) {}

    @Override
    public boolean delete(Path path) {
        return exists(path);
    }

    @Override
    public void syncDirectory(Path directory) {}

    @Override
    public long usableBytes(Path path) {
        return Long.MAX_VALUE;
    }

    @Override
    public Closeable lock(Path file, boolean shared) {
        return () -> {};
    }

    /** The changed blocks of a file. */
    private final class Overlay implements VolumeFile {
        private final Path path;
        private final @Nullable VolumeFile original;
        private final TreeMap<Long, byte[]> changed = new TreeMap<>();
        private long originalLength;
        private long length;
        private int handles;

        Overlay(Path path, @Nullable VolumeFile original) throws IOException {
            this.path = path;
            this.original = original;
            this.originalLength = original == null ? 0 : original.length();
            this.length = originalLength;
        }

        @Override
        public synchronized long length() {
            return length;
        }

        @Override
        public synchronized boolean read(ByteBuffer target, long position) throws IOException {
            for (long at = position; target.hasRemaining() && at < length; ) {
                int offset = (int) (at % BLOCK_BYTES);
                int count = (int) Math.min(Math.min(target.remaining(), BLOCK_BYTES - offset), length - at);
                target.put(block(at - offset), offset, count);
                at += count;
            }
            return !target.hasRemaining();
        }

        private byte[] block(long start) throws IOException {
            byte[] block = changed.get(start);
            if (block == null) {
                block = new byte[BLOCK_BYTES];
                if (original != null && start < originalLength) {
                    original.read(
                            ByteBuffer.wrap(block, 0, (int) Math.min(BLOCK_BYTES, originalLength - start)), start);
                }
            }
            return block;
        }

        @Override
        public synchronized void write(ByteBuffer source, long position) throws IOException {
            for (long at = position; source.hasRemaining(); ) {
                int offset = (int) (at % BLOCK_BYTES);
                int count = Math.min(source.remaining(), BLOCK_BYTES - offset);
                byte[] block = count == BLOCK_BYTES ? new byte[BLOCK_BYTES] : block(at - offset);
                source.get(block, offset, count);
                changed.put(at - offset, block);
                at += count;
                length = Math.max(length, at);
            }
        }

        @Override
        public synchronized void truncate(long newLength) throws IOException {
            length = Math.min(length, newLength);
            originalLength = Math.min(originalLength, length);
            changed.tailMap(length).clear();
            int offset = (int) (length % BLOCK_BYTES);
            Arrays.fill(block(length - offset), offset, BLOCK_BYTES, (byte) 0);
        }

        @Override
        public void sync() {}

        @Override
        public void close() throws IOException {
            synchronized (ReadOnlyVolume.this) {
                if (--handles == 0 && overlays.remove(path, this) && original != null) {
                    original.close();
                }
            }
        }
    }
}
