package io.kvorum.archive;

import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.ArchivedEntry;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.format.LogReader;
import io.kvorum.archive.store.MemoryStore;
import io.kvorum.spi.export.ExporterFactory;
import io.kvorum.tck.export.ExporterContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

final class ArchiveContractTest extends ExporterContract {
    private volatile boolean available = true;

    private final MemoryStore store = new MemoryStore() {
        @Override
        public void put(String name, Content content) throws IOException {
            if (!available) {
                throw new IOException("the store is unavailable");
            }
            super.put(name, content);
        }
    };

    @Override
    protected ExporterFactory factory() {
        return new ArchiveExporterFactory((config, context) -> store);
    }

    @Override
    protected boolean setAvailable(boolean isAvailable) {
        available = isAvailable;
        return true;
    }

    /** Entries count only if there is a base snapshot to apply them to. */
    @Override
    protected Collection<Long> storedRevisions() {
        Archive archive = new Archive(store, null);
        List<Long> revisions = new ArrayList<>();
        try {
            for (Inventory timeline : archive.inventories()) {
                if (timeline.isRecoverable()) {
                    try (LogReader log = archive.readLog(timeline.timeline(), timeline.start())) {
                        for (ArchivedEntry entry = log.next(); entry != null; entry = log.next()) {
                            revisions.add(entry.position().revision());
                        }
                    }
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return revisions;
    }
}
