package io.kvorum.storage.mapdb;

import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StoredRows;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.storage.mapdb.page.JournaledVolume;
import io.kvorum.storage.mapdb.page.Page;
import io.kvorum.storage.mapdb.page.PageStore;
import io.kvorum.storage.mapdb.value.RecordVerifier;
import io.kvorum.storage.mapdb.value.ValueFile;
import io.kvorum.storage.mapdb.value.ValueFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;

/** Verifies a {@link FileImage} and writes it to a new store as it arrives. One thread. */
final class FileImageLoad {
    /** Bytes written between two syncs, so that the log's syncs do not queue behind a whole file. */
    private static final int SYNC_BYTES = 8 << 20;

    /** Pages stay on the heap until they are synced. */
    private static final int SYNC_PAGES = 512;

    private final MapDbStorage storage;
    private final ImageInput image;
    private final List<Keyspace> keyspaces;
    private final FileManifest manifest;
    private final byte[] buffer = new byte[MapDbImages.CHUNK_BYTES];

    FileImageLoad(MapDbStorage storage, ImageInput image, List<Keyspace> keyspaces) {
        this.storage = storage;
        this.image = image;
        this.keyspaces = keyspaces;
        this.manifest = FileManifest.read(image);
    }

    LoadedRows run(Function<SortedRows, WriteBatch> reader) {
        LoadedGeneration loaded = LoadedGeneration.build(
                storage, () -> storage.factory().receive(manifest.marker(), this::receivePages), next -> {
                    for (ValueFile file : manifest.valueFiles()) {
                        receiveValues(file, next.values());
                    }
                    next.createMissing(keyspaces);
                    return read(next, reader);
                });
        if (storage.factory().usesValueFiles() || !loaded.generation().hasValueCatalog()) {
            return loaded;
        }
        // The operator has disabled value files, which keeps the store readable for older releases.
        try (loaded) {
            return read(loaded.generation(), storage::load);
        }
    }

    private <T> T read(Generation generation, Function<SortedRows, T> reader) {
        try (MapDbSnapshot snapshot = generation.snapshot(Long.MAX_VALUE);
                StoredRows rows = new StoredRows(snapshot, keyspaces)) {
            // Scanning all rows can take minutes, and must not outlive the storage.
            snapshot.checkEachRow(storage::usable);
            return reader.apply(rows);
        }
    }

    private void receivePages(PageStore pages) throws IOException {
        JournaledVolume volume = new JournaledVolume(pages);
        volume.ensureAvailable(manifest.dataBytes());
        for (long number = readPage(); number != FileImage.END; number = readPage()) {
            volume.putData(number << Page.SHIFT, buffer, FileImage.PAGE_BYTES - Page.SIZE, Page.SIZE);
            if (volume.dirtyPages() == SYNC_PAGES) {
                pages.commit(volume.freeze(manifest.unlistedBytes()));
            }
        }
        pages.commit(volume.freeze(manifest.unlistedBytes()));
    }

    /** Reads the next page into the buffer, and returns its number. */
    private long readPage() {
        long position = image.position();
        ByteBuffer page = image.read(buffer, FileImage.PAGE_BYTES);
        int checksum = page.getInt();
        if (checksum != MapDbImages.checksum(position, 0, page.duplicate())) {
            throw image.damaged("a page does not match its checksum");
        }
        return page.getLong();
    }

    private void receiveValues(ValueFile file, ValueFiles values) throws IOException {
        RecordVerifier verifier = new RecordVerifier(file);
        for (long position = 0; position < file.bytes(); position += buffer.length) {
            ByteBuffer block = image.read(buffer, (int) Math.min(buffer.length, file.bytes() - position));
            if (!verifier.add(block.duplicate())) {
                throw image.damaged("a record does not match its checksum");
            }
            values.write(file, position, block);
            if (values.unsyncedBytes() >= SYNC_BYTES) {
                values.sync();
            }
        }
        values.adopt(file);
    }
}
