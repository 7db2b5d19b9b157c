package io.kvorum.state.deferred;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowVisitor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageDecorator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A storage whose readers see the rows of an {@link Overlay} in place of the backend's. */
abstract class OverlaidStorage extends StorageDecorator {
    OverlaidStorage(StorageBackend backend) {
        super(backend);
    }

    /** The rows that the backend may not have yet. Any thread. */
    abstract Overlay overlay();

    @Override
    public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
        Overlay.Row row = overlay().find(keyspace, key);
        return row == null ? backend.get(keyspace, key) : row.value();
    }

    @Override
    public void getAll(Keyspace keyspace, List<Bytes> keys, RowVisitor visitor) {
        Overlay rows = overlay();
        int first = 0;
        for (int i = 0; !rows.isEmpty() && i < keys.size(); i++) {
            Overlay.Row row = rows.find(keyspace, keys.get(i));
            if (row != null) {
                if (first < i) {
                    backend.getAll(keyspace, keys.subList(first, i), visitor);
                }
                first = i + 1;
                if (row.value() != null) {
                    visitor.row(keys.get(i), row.value());
                }
            }
        }
        backend.getAll(keyspace, first == 0 ? keys : keys.subList(first, keys.size()), visitor);
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        return overlay()
                .scan(keyspace, range, descending, limit, rows -> backend.scan(keyspace, range, descending, rows));
    }

    /** Runs a step on the writer's lane before the rows are installed. */
    static LoadedRows beforeInstall(Runnable step, LoadedRows loaded) {
        return new LoadedRows() {
            @Override
            public void install() {
                step.run();
                loaded.install();
            }

            @Override
            public void close() {
                loaded.close();
            }
        };
    }
}
