package io.kvorum.state.schema;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.StoredRows;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.mvcc.HeapStorage;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Function;

/** An empty storage that decodes every image to the rows of one batch. */
final class FixedImageStorage extends StorageDecorator implements StorageImages {
    private final WriteBatch content;
    private final boolean stored;

    /** @param stored whether the reader gets {@link StoredRows} */
    FixedImageStorage(StorageBackend empty, WriteBatch content, boolean stored) {
        super(empty);
        this.stored = stored;
        this.content = content;
    }

    @Override
    public Optional<StorageImages> images() {
        return Optional.of(this);
    }

    @Override
    public String format() {
        return "fixed";
    }

    @Override
    public StorageImage open() {
        throw new UnsupportedOperationException();
    }

    @Override
    public LoadedRows load(InputStream image, Function<SortedRows, WriteBatch> reader) {
        WriteBatch changes = reader.apply(stored ? storedRows() : streamedRows());
        return () -> {
            backend.apply(content);
            backend.apply(changes);
        };
    }

    private SortedRows storedRows() {
        HeapStorage received = new HeapStorage();
        received.apply(content);
        return new StoredRows(received, ReplicatedState.keyspaces());
    }

    private SortedRows streamedRows() {
        return new SortedRows() {
            private int row = -1;

            @Override
            public boolean next() {
                return ++row < content.size();
            }

            @Override
            public Keyspace keyspace() {
                return content.keyspace(row);
            }

            @Override
            public Bytes key() {
                return content.key(row);
            }

            @Override
            public Bytes value() {
                return content.value(row);
            }
        };
    }
}
