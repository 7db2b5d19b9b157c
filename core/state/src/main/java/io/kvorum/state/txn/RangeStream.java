package io.kvorum.state.txn;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Header;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest.SortTarget;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.mvcc.ReadView;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.row.RowMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A read in chunks at one revision (R41-R46). The request has passed {@link RequestValidation#checkStream}. One thread at a
 * time; a chunk may block for the disk.
 */
public final class RangeStream {
    private static final int FIRST_CHUNK_ROWS = 10;

    /** No chunk is longer than so many should be, unless one row is. */
    private static final int CHUNKS_MAX = 4;

    private final MvccStore store;
    private final RangeRequest request;
    private final Header header;
    private final long revision;
    private final long count;
    private final long total;
    private final long chunkBytes;
    private final ChunkMeter meter = new ChunkMeter();
    private ReadView view;
    private KeyInterval rest;
    private KeyInterval restBefore;
    private long sentBefore;
    private long sent;
    private long chunkRows = FIRST_CHUNK_ROWS;
    private boolean finished;

    /**
     * Pins the revision: the one of the request, or the newest published one.
     *
     * @param header of this member; its revision is replaced by the store's of now (R44)
     * @param chunkBytes about how long a chunk is to be: between half and twice of it, but at least one row (R43)
     * @throws io.kvorum.api.error.KvorumException FUTURE_REVISION or COMPACTED
     */
    public RangeStream(MvccStore store, RangeRequest request, Header header, long chunkBytes) {
        this.store = store;
        this.view = store.view(meter);
        this.request = request;
        this.chunkBytes = chunkBytes;
        this.rest = KeyInterval.of(request.getKey(), request.getRangeEnd());
        Selection counted = standing(() -> view.select(rest, request.getRevision(), false, 0));
        this.header = header.withRevision(view.revision());
        this.revision = counted.revision();
        this.count = counted.count();
        long limit = request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
        this.total = request.getCountOnly() ? 0 : Math.min(limit, count);
    }

    /** Whether the last chunk was given out. */
    public boolean isFinished() {
        return finished;
    }

    /**
     * The next chunk; the last one has header, {@code more} and {@code count}.
     *
     * @throws io.kvorum.api.error.KvorumException COMPACTED if compaction has passed the pinned revision (R45)
     */
    public RangeAnswer next() {
        if (finished) {
            throw new IllegalStateException("no chunk after the last");
        }
        store.countRanges(1);
        List<ByteString> rows = List.of();
        restBefore = rest;
        sentBefore = sent;
        if (sent < total) {
            rows = standing(this::readChunk);
            sent += rows.size();
            rest = rest.after(Rows.key(rows.get(rows.size() - 1)));
            adaptChunk(rows);
            rows = inOrder(rows);
        }
        finished = sent >= total;
        if (!finished) {
            return RangeAnswer.chunk(rows);
        }
        return new RangeAnswer(header, rows, !request.getCountOnly() && count > total, count);
    }

    /** Nobody took the last chunk: the next one is the same again, so that it need not be kept. */
    public void takeBack() {
        rest = restBefore;
        sent = sentBefore;
        finished = false;
    }

    private List<ByteString> readChunk() {
        boolean needsValues = !request.getKeysOnly() || request.getSortTarget() == SortTarget.VALUE;
        while (true) {
            meter.rows = 0;
            meter.bytes = 0;
            Selection selection = view.first(rest, revision, Math.min(chunkRows, total - sent));
            try {
                return needsValues ? view.rows(selection) : view.rowsWithoutValue(selection);
            } catch (ChunkFullException full) {
                chunkRows = Math.max(1, meter.rows / 2);
            }
        }
    }

    /** Each chunk is sorted by the target if that is not the key, as in the reference; the chunks follow by key (R40). */
    private List<ByteString> inOrder(List<ByteString> rows) {
        if (request.getSortTarget() == SortTarget.KEY) {
            return rows;
        }
        List<ByteString> sorted = new ArrayList<>(rows);
        sorted.sort(RangeQuery.order(request));
        return request.getKeysOnly() ? sorted.stream().map(Rows::withoutValue).toList() : sorted;
    }

    /** Ends a chunk whose rows are much larger than those before. */
    private final class ChunkMeter implements RowMeter {
        private long rows;
        private long bytes;

        @Override
        public void expect(int more) {}

        @Override
        public void add(int rowBytes) {
            rows++;
            bytes += rowBytes;
            if (rows > 1 && bytes > CHUNKS_MAX * chunkBytes) {
                throw new ChunkFullException();
            }
        }
    }

    private static final class ChunkFullException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ChunkFullException() {
            super("the chunk is full", null, false, false);
        }
    }

    /** Reads, once more from a new view if all rows were replaced: what is of the same revision is the same there. */
    private <T> T standing(Supplier<T> read) {
        while (true) {
            try {
                return read.get();
            } catch (KvorumException failure) {
                if (!view.isReplaced()) {
                    throw failure;
                }
                view = store.view(meter);
            }
        }
    }

    private void adaptChunk(List<ByteString> rows) {
        long bytes = 0;
        for (ByteString row : rows) {
            bytes += row.size();
        }
        if (bytes < chunkBytes / 2) {
            chunkRows *= 2;
        } else if (bytes > chunkBytes * 2) {
            chunkRows = Math.max(1, chunkRows / 2);
        }
    }
}
