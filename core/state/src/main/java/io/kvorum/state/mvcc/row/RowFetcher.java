package io.kvorum.state.mvcc.row;

import com.google.protobuf.ByteString;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.state.cache.CacheMeters;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.schema.EngineRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads many rows in the storage's order. The index does not know a row's size, so a visitor gets each row, with its position in the
 * selection, before the next one is read. Any thread.
 */
final class RowFetcher {
    /** Rows that follow one another are read by a scan from this number on. */
    private static final int SCAN_ROWS_MIN = 8;

    /** A scan may meet so many rows per row that is wanted. */
    private static final int SCAN_ROWS_PER_WANTED = 4;

    /**
     * A larger row is cached only if it was read alone. The large rows of a list would pass through the cache just long enough to be
     * promoted to the old generation, and cause full collections.
     */
    private static final int LISTED_ROW_BYTES_MAX = 2_048;

    /** Bounds the small rows that {@link #visit} keeps for the cache. */
    private static final int BATCH_ROWS = 64;

    private final StorageBackend backend;
    private final RowCaches caches;
    private final CacheMeters meters;

    RowFetcher(StorageBackend backend, RowCaches caches, CacheMeters meters) {
        this.backend = backend;
        this.caches = caches;
        this.meters = meters;
    }

    /**
     * Visits all rows of a selection, in any order. Returns false if one is gone.
     *
     * @param known the row at a position, or null if it must be fetched
     * @param conversion is applied to each fetched row
     */
    boolean visit(
            Selection selection,
            IntFunction<@Nullable ByteString> known,
            UnaryOperator<ByteString> conversion,
            ObjIntConsumer<ByteString> visitor) {
        int[] missing = new int[Math.min(selection.size(), BATCH_ROWS)];
        int missingCount = 0;
        int hits = 0;
        for (int i = 0; i < selection.size(); i++) {
            ByteString row = known.apply(i);
            if (row == null) {
                missing[missingCount++] = i;
            } else {
                hits++;
                visitor.accept(row, i);
            }
            if (missingCount == missing.length || (missingCount > 0 && i == selection.size() - 1)) {
                int[] batch = Arrays.copyOf(missing, missingCount);
                if (!fetch(selection, batch, (stored, index) -> visitor.accept(conversion.apply(stored), index))) {
                    return false;
                }
                missingCount = 0;
            }
        }
        meters.hits().add(hits);
        return true;
    }

    /** Visits the rows at these positions, and caches the small ones. Returns false if one is gone. */
    boolean fetch(Selection selection, int[] missing, ObjIntConsumer<ByteString> visitor) {
        meters.misses().add(missing.length);
        return new Fetch(selection, inRevisionOrder(selection, missing), visitor).run();
    }

    private final class Fetch {
        private final Selection selection;
        private final int[] ordered;
        private final ObjIntConsumer<ByteString> visitor;

        /** Cached only at the end, so that a read that runs out of memory leaves the cache unchanged. */
        private final @Nullable ByteString[] small;

        private int found;

        Fetch(Selection selection, int[] ordered, ObjIntConsumer<ByteString> visitor) {
            this.selection = selection;
            this.ordered = ordered;
            this.visitor = visitor;
            this.small = new ByteString[ordered.length];
        }

        boolean run() {
            List<Bytes> scattered = new ArrayList<>();
            int[] places = new int[ordered.length];
            int start = 0;
            while (start < ordered.length) {
                int end = start + 1;
                while (end < ordered.length && follows(selection, ordered[end - 1], ordered[end])) {
                    end++;
                }
                for (int at = end - start >= SCAN_ROWS_MIN ? scan(start, end) : start; at < end; at++) {
                    places[scattered.size()] = at;
                    scattered.add(key(selection, ordered[at]));
                }
                start = end;
            }
            if (!scattered.isEmpty()) {
                lookUp(scattered, places);
            }
            for (int at = 0; at < ordered.length; at++) {
                ByteString row = small[at];
                if (row != null) {
                    caches.putFetched(selection.modRevision(ordered[at]), selection.subRevision(ordered[at]), row);
                }
            }
            return found == ordered.length;
        }

        private void lookUp(List<Bytes> keys, int[] places) {
            int[] position = {0};
            backend.getAll(EngineRows.KEYS, keys, (key, value) -> {
                while (!keys.get(position[0]).equals(key)) {
                    position[0]++;
                }
                accept(places[position[0]++], value);
            });
        }

        /** Reads a run of neighbouring rows. Returns where it stopped, which is before the end if too much lies between them. */
        private int scan(int start, int end) {
            KeyRange range = new KeyRange(key(selection, ordered[start]), null);
            int at = start;
            try (RowCursor cursor = backend.scan(EngineRows.KEYS, range, false, SCAN_ROWS_PER_WANTED * (end - start))) {
                while (at < end && cursor.next()) {
                    Bytes key = cursor.key();
                    long main = RevisionBytes.main(key);
                    int sub = RevisionBytes.sub(key);
                    while (at < end && compare(selection, ordered[at], main, sub) < 0) {
                        at++;
                    }
                    if (at < end && compare(selection, ordered[at], main, sub) == 0) {
                        accept(at++, cursor.value());
                    }
                }
            }
            return at;
        }

        private void accept(int at, Bytes value) {
            ByteString row = RowReader.view(value);
            if (row.size() <= LISTED_ROW_BYTES_MAX) {
                small[at] = row;
            }
            found++;
            visitor.accept(row, ordered[at]);
        }
    }

    private static int[] inRevisionOrder(Selection selection, int[] indexes) {
        boolean sorted = true;
        for (int i = 1; sorted && i < indexes.length; i++) {
            int previous = indexes[i - 1];
            sorted = compare(selection, indexes[i], selection.modRevision(previous), selection.subRevision(previous))
                    > 0;
        }
        if (sorted) {
            return indexes;
        }
        Integer[] boxed = Arrays.stream(indexes).boxed().toArray(Integer[]::new);
        Arrays.sort(boxed, (a, b) -> compare(selection, a, selection.modRevision(b), selection.subRevision(b)));
        return Arrays.stream(boxed).mapToInt(Integer::intValue).toArray();
    }

    private static boolean follows(Selection selection, int previous, int next) {
        long gap = selection.modRevision(next) - selection.modRevision(previous);
        return gap <= 1;
    }

    private static int compare(Selection selection, int index, long main, int sub) {
        int order = Long.compare(selection.modRevision(index), main);
        return order == 0 ? Integer.compare(selection.subRevision(index), sub) : order;
    }

    private static Bytes key(Selection selection, int index) {
        return RevisionBytes.of(selection.modRevision(index), selection.subRevision(index));
    }
}
