package io.kvorum.state.mvcc;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.state.mvcc.index.Criteria;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.row.RowMeter;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The moments of a command that has been published, for any thread: compactions that came after it remove nothing until
 * {@link #close()}.
 *
 * <p>If a snapshot replaces all rows meanwhile, reading ends with TIMEOUT: the command took effect, but what it saw may be
 * gone, as if its answer had been lost on the way.
 */
public final class HeldMoments implements AutoCloseable {
    private final MvccStore store;
    private final long newRevision;
    private final long compactRevision;
    private final long since;
    private volatile boolean closed;

    /**
     * @param newRevision revision of the command's changes if it has any
     * @param compactRevision as of the command
     * @param since the epoch
     */
    HeldMoments(MvccStore store, long newRevision, long compactRevision, long since) {
        this.store = store;
        this.newRevision = newRevision;
        this.compactRevision = compactRevision;
        this.since = since;
    }

    /** Up to which compaction revision rows may be removed while these moments are read. */
    long compactRevision() {
        return compactRevision;
    }

    boolean isClosed() {
        return closed;
    }

    /** Nothing will be read any more. Any thread. */
    @Override
    public void close() {
        closed = true;
    }

    /** The moments for one reader. */
    public Moments readBy(RowMeter meter) {
        return changes -> after(changes, meter);
    }

    private PairSource after(int changes, RowMeter meter) {
        return new Moment(newRevision, changes, compactRevision) {
            @Override
            public boolean isReplaced() {
                return !store.epoch().holds(since);
            }

            @Override
            Selection select(KeyInterval interval, long at, int changesSeen, Criteria criteria, long limit) {
                return MvccStore.present(standing(
                        () -> store.select(interval, at, changesSeen, criteria, limit, Integer.MAX_VALUE, meter)));
            }

            @Override
            public List<ByteString> rows(Selection selection) {
                return MvccStore.present(standing(() -> store.rowReader().rows(selection, null, meter)));
            }

            @Override
            public boolean forEachRow(Selection selection, Consumer<ByteString> action) {
                return MvccStore.present(standing(() -> store.rowReader().forEach(selection, meter, action)));
            }

            @Override
            public void release(ByteString row) {
                meter.release(row.size());
            }

            @Override
            public List<ByteString> rowsWithoutValue(Selection selection) {
                return MvccStore.present(standing(() -> store.rowReader().rowsWithoutValue(selection, null, meter)));
            }
        };
    }

    private <T> T standing(Supplier<T> read) {
        T result;
        try {
            result = read.get();
        } catch (StorageException failure) {
            if (store.epoch().holds(since)) {
                throw failure;
            }
            throw new KvorumException(ErrorCode.TIMEOUT);
        }
        if (!store.epoch().holds(since)) {
            throw new KvorumException(ErrorCode.TIMEOUT);
        }
        return result;
    }
}
