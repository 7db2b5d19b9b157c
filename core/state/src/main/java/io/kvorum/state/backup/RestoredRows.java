package io.kvorum.state.backup;

import io.kvorum.api.answer.Rows;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.schema.EngineRows;
import java.util.Comparator;
import java.util.Iterator;
import java.util.stream.IntStream;

/** The history as etcd keeps it, row by row in the form of this server, and after it some rows from memory. One thread. */
final class RestoredRows implements SortedRows {
    private static final int REVISION_BYTES = 17;
    private static final int SUB_REVISION_AT = 9;

    private final RowCursor history;
    private final WriteBatch few;
    private final Iterator<Integer> fewInOrder;
    private boolean inHistory = true;
    private Keyspace keyspace;
    private Bytes key;
    private Bytes value;

    RestoredRows(RowCursor history, WriteBatch few) {
        this.history = history;
        this.few = few;
        this.fewInOrder = IntStream.range(0, few.size())
                .boxed()
                .sorted(Comparator.<Integer, String>comparing(
                                i -> few.keyspace(i).name())
                        .thenComparing(few::key))
                .iterator();
    }

    @Override
    public boolean next() {
        while (inHistory && history.next()) {
            if (takeChange(history.key(), history.value())) {
                return true;
            }
        }
        inHistory = false;
        if (!fewInOrder.hasNext()) {
            return false;
        }
        int row = fewInOrder.next();
        keyspace = few.keyspace(row);
        key = few.key(row);
        value = few.value(row);
        return true;
    }

    /** Whether it is a change of a key: a row without one only marks a revision (F105, F216). */
    private boolean takeChange(Bytes revision, Bytes row) {
        boolean deletion = revision.length() == REVISION_BYTES + 1 && revision.get(REVISION_BYTES) == 't';
        if (!deletion && revision.length() != REVISION_BYTES || revision.get(SUB_REVISION_AT - 1) != '_') {
            throw new InvalidStateException("the key of history row " + revision + " is not a revision");
        }
        KeyValue pair = RestoredState.parsed(
                "a pair", () -> KeyValue.parser().parseFrom(row.array(), row.offset(), row.length()));
        if (pair.getKey().isEmpty()) {
            return false;
        }
        long main = revision.toByteBuffer().getLong();
        long sub = revision.toByteBuffer().getLong(SUB_REVISION_AT);
        boolean consistent = deletion
                || pair.getModRevision() == main
                        && pair.getVersion() > 0
                        && pair.getCreateRevision() > 0
                        && pair.getCreateRevision() <= main;
        if (main < 1 || sub < 0 || sub > Integer.MAX_VALUE || !consistent) {
            throw new InvalidStateException("history row " + revision + " is inconsistent");
        }
        keyspace = EngineRows.KEYS;
        key = revision.slice(0, REVISION_BYTES);
        value = Bytes.wrap(deletion ? Rows.encodeTombstone(pair.getKey()) : encoded(pair));
        return true;
    }

    /** Written anew: the server relies on the order of the fields. */
    private static byte[] encoded(KeyValue pair) {
        return Rows.encode(
                pair.getKey(),
                pair.getCreateRevision(),
                pair.getModRevision(),
                pair.getVersion(),
                pair.getValue(),
                pair.getLease());
    }

    @Override
    public Keyspace keyspace() {
        return keyspace;
    }

    @Override
    public Bytes key() {
        return key;
    }

    @Override
    public Bytes value() {
        return value;
    }
}
