package io.kvorum.storage.rocksdb;

import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageSnapshot;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** A RocksDB checkpoint, which consists of hard links to the store's files, in the layout of {@link ImageFile}. */
final class CheckpointImage implements StorageImage {
    private final RocksDbStorage storage;
    private final Store checkpoint;
    private final StorageSnapshot rows;
    private final byte[] list;
    private final TreeMap<Long, ImageFile> byPosition = new TreeMap<>();
    private final long length;

    CheckpointImage(RocksDbStorage storage, List<ImageFile> files, Store checkpoint) {
        this.storage = storage;
        this.checkpoint = checkpoint;
        this.list = ImageFile.encode(files);
        long position = list.length;
        for (ImageFile file : files) {
            byPosition.put(position, file);
            position += file.bytes();
        }
        this.length = position;
        checkpoint.require();
        try {
            this.rows = checkpoint.snapshot();
        } finally {
            checkpoint.leave();
        }
    }

    @Override
    public StorageSnapshot rows() {
        return rows;
    }

    @Override
    public OptionalLong measure() {
        return OptionalLong.of(length);
    }

    @Override
    public void read(long position, ByteBuffer target) {
        for (long next = position; target.hasRemaining(); ) {
            Map.Entry<Long, ImageFile> file = byPosition.floorEntry(next);
            next += file == null
                    ? readList((int) next, target)
                    : readFile(file.getValue(), next - file.getKey(), target);
        }
    }

    private int readList(int offset, ByteBuffer target) {
        int count = Math.min(target.remaining(), list.length - offset);
        target.put(list, offset, count);
        return count;
    }

    private int readFile(ImageFile file, long offset, ByteBuffer target) {
        Path path = checkpoint.directory().resolve(file.name());
        try (FileChannel channel = FileChannel.open(path)) {
            int count = channel.read(target, offset);
            if (count < 0) {
                throw new EOFException("it ends before position " + offset);
            }
            return count;
        } catch (IOException failed) {
            throw new StorageException("cannot read " + path + ": " + failed, failed);
        }
    }

    @Override
    public void close() {
        rows.close();
        storage.retire(checkpoint);
    }
}
