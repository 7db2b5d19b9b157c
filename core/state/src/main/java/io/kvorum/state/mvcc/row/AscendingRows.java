package io.kvorum.state.mvcc.row;

import com.google.protobuf.ByteString;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowSource;
import io.kvorum.state.schema.EngineRows;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads many rows of the history in ascending order, past the row cache: by a scan while they lie close together, and otherwise one by one. One thread. */
@NullMarked
public final class AscendingRows implements AutoCloseable {
    /** A scan passes about this many rows in the time of one lookup. */
    private static final int SKIPS_PER_ROW = 4;

    private static final int SKIPS_MAX = 64;
    /** A longer row counts as several. */
    private static final int ROW_BYTES = 1_024;

    private static final int LOOKUPS_BETWEEN_SCANS = 256;

    private final RowSource storage;
    private @Nullable RowCursor cursor;
    private int skips;
    private int lookups;

    AscendingRows(RowSource storage) {
        this.storage = storage;
    }

    /** Returns null if the row is gone. Each call must name a later row than the one before. */
    public @Nullable ByteString get(long main, int sub) {
        Bytes key = RevisionBytes.of(main, sub);
        if (cursor == null && ++lookups == LOOKUPS_BETWEEN_SCANS) {
            cursor = storage.scan(EngineRows.KEYS, new KeyRange(key, null), false, Integer.MAX_VALUE);
            skips = SKIPS_PER_ROW;
            lookups = 0;
        }
        while (cursor != null && skips > 0 && cursor.next()) {
            int order = cursor.key().compareTo(key);
            if (order == 0) {
                skips = Math.min(SKIPS_MAX, skips + SKIPS_PER_ROW);
                return RowReader.view(cursor.value());
            }
            skips = order > 0 ? 0 : skips - 1 - cursor.value().length() / ROW_BYTES;
        }
        close();
        Bytes row = storage.get(EngineRows.KEYS, key);
        return row == null ? null : RowReader.view(row);
    }

    @Override
    public void close() {
        if (cursor != null) {
            cursor.close();
            cursor = null;
        }
    }
}
