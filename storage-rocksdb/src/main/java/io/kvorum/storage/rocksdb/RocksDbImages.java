package io.kvorum.storage.rocksdb;

import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.StoredRows;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.rocksdb.Checkpoint;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Copies a store as the files of a checkpoint. Both sides keep them in a directory from {@link Generations}, so the next start deletes what
 * a crash leaves.
 *
 * @param stored all column families, including those that another release has left
 * @param declared the keyspaces in use
 */
record RocksDbImages(
        RocksDbStorage storage,
        Volume volume,
        Generations generations,
        Health health,
        List<Keyspace> stored,
        List<Keyspace> declared)
        implements StorageImages {
    /** Must change with the layout of {@link ImageFile}. */
    private static final int VERSION = 1;

    private static final int BUFFER_BYTES = 256 << 10;

    /**
     * Bytes that are written between two syncs, so that the log's syncs do not queue behind a whole file. A multiple of the buffer size.
     */
    private static final long SYNC_BYTES = 8 << 20;

    @Override
    public String format() {
        return "rocksdb " + VERSION + " " + RocksDB.rocksdbVersion() + " "
                + stored.stream().map(Column::form).sorted().toList();
    }

    @Override
    public StorageImage open() {
        try {
            Path directory = generations.allocate();
            try {
                // RocksDB requires that the directory does not exist yet
                volume.delete(directory);
                createCheckpoint(directory);
                return new CheckpointImage(storage, ImageFile.in(directory), storage.openImage(directory, true));
            } catch (IOException | RocksDBException | RuntimeException failed) {
                generations.delete(directory);
                throw failed;
            }
        } catch (IOException | RocksDBException failed) {
            // A failed checkpoint alone does not mark the store as failed
            throw new StorageException("cannot create a RocksDB checkpoint: " + failed.getMessage(), failed);
        }
    }

    /** Flushes all column families atomically first. */
    private void createCheckpoint(Path directory) throws RocksDBException {
        Store store = storage.hold();
        try (Checkpoint checkpoint = Checkpoint.create(store.database())) {
            store.requireSpaceForFlush();
            checkpoint.createCheckpoint(directory.toString());
        } finally {
            store.leave();
        }
    }

    @Override
    public LoadedRows load(InputStream image, Function<SortedRows, WriteBatch> reader) {
        storage.hold().leave();
        Store store = receive(image);
        try (StoredRows rows = new StoredRows(new StoreRows(store), declared)) {
            verify(store);
            RocksDbStorage.finish(store, reader.apply(rows));
            return new LoadedStore(storage, store);
        } catch (RuntimeException failed) {
            storage.discard(store);
            throw failed;
        }
    }

    private Store receive(InputStream image) {
        List<ImageFile> files = ImageFile.decode(image);
        try {
            Path directory = generations.allocate();
            try {
                for (ImageFile file : files) {
                    receive(image, file, directory);
                }
                volume.syncDirectory(directory);
                return storage.openImage(directory, false);
            } catch (IOException | RocksDBException | RuntimeException failed) {
                generations.delete(directory);
                throw failed;
            }
        } catch (IOException failed) {
            throw health.fail("cannot store the files of a snapshot", failed);
        } catch (RocksDBException failed) {
            throw rejected(failed);
        }
    }

    private void receive(InputStream image, ImageFile file, Path directory) throws IOException {
        Path path = directory.resolve(file.name());
        byte[] buffer = new byte[BUFFER_BYTES];
        try (VolumeOutputStream out = VolumeOutputStream.create(volume, path)) {
            while (out.position() < file.bytes()) {
                out.write(ImageFile.read(image, buffer, (int) Math.min(buffer.length, file.bytes() - out.position())));
                if (out.position() % SYNC_BYTES == 0) {
                    out.sync();
                }
            }
            out.sync();
        }
        if (file.isManifest()) {
            if (!ImageFile.of(path).equals(file)) {
                throw ImageFile.damaged(file.name() + " does not match its checksum");
            }
            generations.write(directory.resolve("CURRENT"), file.name() + "\n");
        }
    }

    /**
     * Must precede the first read, which would report a damaged snapshot as corruption of this member's own storage. Reading the rows
     * would also miss damage in the filter blocks.
     */
    private void verify(Store store) {
        store.require();
        try {
            store.database().verifyChecksum();
        } catch (RocksDBException failed) {
            throw rejected(failed);
        } finally {
            store.leave();
        }
    }

    private StorageException rejected(RocksDBException failed) {
        return SpaceWait.isLackOfSpace(failed)
                ? health.fail("cannot open the files of a snapshot", failed)
                : ImageFile.damaged(String.valueOf(failed.getMessage()));
    }
}
