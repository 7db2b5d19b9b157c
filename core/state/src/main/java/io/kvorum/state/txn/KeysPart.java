package io.kvorum.state.txn;

import io.kvorum.api.answer.Answer;
import io.kvorum.api.answer.Header;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.CompactionResponse;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowSource;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.AttachmentVisitor;
import io.kvorum.state.mvcc.IndexSource;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.mvcc.RestoredHistory;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Outcome;
import io.kvorum.state.part.Replacement;
import io.kvorum.state.part.ReplicatedPart;
import io.kvorum.state.part.Turn;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.state.txn.RequestRights.AttachedKeys;
import java.util.List;
import java.util.function.Supplier;

/** The keys with their history, and the requests that change them. */
public final class KeysPart implements ReplicatedPart {
    private final MvccStore store;
    private final TxnExecutor transactions;
    private final AttachmentVisitor leases;
    private final AttachedKeys attached;
    private final Supplier<Header> header;

    /**
     * @param leases hears which key hangs on which lease, when other rows were taken over; has the leases of that state then
     * @param attached as of the last executed entry
     * @param header of this member, revision not set
     */
    public KeysPart(
            MvccStore store,
            TxnExecutor transactions,
            AttachmentVisitor leases,
            AttachedKeys attached,
            Supplier<Header> header) {
        this.store = store;
        this.transactions = transactions;
        this.leases = leases;
        this.attached = attached;
        this.header = header;
    }

    @Override
    public List<Keyspace> keyspaces() {
        return List.of(EngineRows.KEYS, EngineRows.FACTS);
    }

    @Override
    public List<Handler<?, ?>> handlers() {
        return List.of(
                new Handler<>(Operations.PUT, (request, turn) -> take(transactions.put(request, header.get()), turn))
                        .permittedBy((request, rights) -> RequestRights.require(request, rights, attached))
                        .checkedBy(RequestValidation::check)
                        .costing(WriteCost::of),
                new Handler<>(
                                Operations.DELETE_RANGE,
                                (request, turn) -> take(transactions.deleteRange(request, header.get()), turn))
                        .permittedBy(RequestRights::require)
                        .checkedBy(RequestValidation::check),
                new Handler<>(Operations.TXN, (request, turn) -> take(transactions.txn(request, header.get()), turn))
                        .permittedBy((request, rights) -> RequestRights.require(request, rights, attached))
                        .checkedBy(KeysPart::check)
                        .costing(WriteCost::of),
                Handler.answering(Operations.COMPACT, this::compact));
    }

    /** Members may be set up for different numbers of operations; that must not make a difference here. */
    private static void check(TxnRequest request) {
        RequestValidation.check(request, Integer.MAX_VALUE);
    }

    private static <A extends Answer<?>> Outcome<A> take(Executed<A> executed, Turn turn) {
        if (executed.changes() != null) {
            turn.changed(executed.changes());
        }
        return executed.failure() != null ? new Outcome.Refused<>(executed.failure()) : executed.answer();
    }

    private CompactionResponse compact(CompactionRequest request, Turn turn) {
        store.compact(request.getRevision());
        return CompactionResponse.newBuilder()
                .setHeader(header.get().withRevision(store.currentRevision()).toMessage())
                .build();
    }

    /** None: members remove compacted rows at their own pace, so the history is hashed by revisions (R310). */
    @Override
    public boolean hasComparedRows() {
        return false;
    }

    @Override
    public void drainInto(WriteBatch batch) {
        store.drainInto(batch);
    }

    @Override
    public void publish() {
        store.publish();
    }

    @Override
    public Replacement beginReplacement() {
        return new Replacement() {
            private RestoredHistory history = new RestoredHistory();

            @Override
            public void addAll(Keyspace keyspace, RowSource storage, IndexSource source) {
                if (keyspace.equals(EngineRows.KEYS)) {
                    history = source.read(storage);
                }
            }

            @Override
            public void add(Keyspace keyspace, Bytes key, Bytes value) {
                if (keyspace.equals(EngineRows.KEYS)) {
                    history.add(key, value);
                }
            }

            @Override
            public void begin() {
                store.beginReplacement();
            }

            @Override
            public void takeOver() {
                store.restore(history, leases);
            }

            @Override
            public void end() {
                store.endReplacement();
            }
        };
    }
}
