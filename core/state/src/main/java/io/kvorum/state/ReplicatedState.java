package io.kvorum.state;

import com.google.protobuf.MessageLite;
import io.kvorum.api.answer.Header;
import io.kvorum.api.kvorumpb.StateFingerprint;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.auth.AuthPart;
import io.kvorum.state.auth.AuthStore;
import io.kvorum.state.backup.FrozenState;
import io.kvorum.state.cluster.ClusterPart;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.command.Command;
import io.kvorum.state.era.Eras;
import io.kvorum.state.heap.HeapFraction;
import io.kvorum.state.lease.LeaseTable;
import io.kvorum.state.lease.LeasesPart;
import io.kvorum.state.mvcc.CheckpointFiles;
import io.kvorum.state.mvcc.IndexSource;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.mvcc.row.SpilledRows;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.ReplicatedPart;
import io.kvorum.state.part.Turn;
import io.kvorum.state.retry.RetryWindow;
import io.kvorum.state.schema.AppliedRow;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.state.schema.MarkedStorage;
import io.kvorum.state.schema.RowKind;
import io.kvorum.state.schema.Schema;
import io.kvorum.state.txn.KeysPart;
import io.kvorum.state.txn.TxnExecutor;
import io.kvorum.state.v2.KeysV2Part;
import io.kvorum.state.v2.auth.AuthV2Part;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated state machine, on top of a storage. Batches of log entries change it, and the same entries produce the same state and the
 * same rows on every member. It does not depend on consensus, peers, clients, threads or a clock.
 *
 * <p>One thread at a time, unless a method says otherwise.
 */
public final class ReplicatedState {
    private static final Logger LOGGER = LoggerFactory.getLogger(ReplicatedState.class);

    private final StorageBackend storage;
    private final MvccStore keys;
    private final LeaseTable<?> leaseTable;
    private final TxnExecutor transactions;
    private final ClusterState cluster = new ClusterState();
    private final AuthStore users = new AuthStore();
    private final KeysV2Part keysV2;
    private final AuthV2Part usersV2;
    private final EraPart eraPart;
    private final RetryWindow retries;
    private final List<ReplicatedPart> parts;
    private final Schema schema;
    private final Handlers handlers;
    private final Execution execution;
    private final Turn turn = new Turn();
    private AppliedRow applied = AppliedRow.NONE;
    private volatile long publishedIndex;

    /**
     * Loads the state from the storage; blocks on disk I/O.
     *
     * @param storage opened with {@link #keyspaces()} and those of additional parts, and {@link #marked marked}; the caller closes it
     */
    public ReplicatedState(StorageBackend storage, StateContext context) {
        this(storage, context, IndexSource.of(context.checkpoint()));
    }

    ReplicatedState(StorageBackend storage, StateContext context, IndexSource source) {
        this.storage = storage;
        SpilledRows.discard(storage);
        keys = new MvccStore(storage, context.metrics(), context.rowCacheBytes());
        leaseTable = context.leases();
        keys.useLeaseFilter(leaseTable.leaseFilter(keys::currentRevision));
        transactions = new TxnExecutor(keys, context.leases());
        users.measure(context.metrics());
        keysV2 = new KeysV2Part(context.metrics(), HeapFraction.V2_EVENTS.of(context.heapBytes()));
        usersV2 = new AuthV2Part(keysV2::skipIndexes);
        eraPart = new EraPart(storage, keys, keysV2);
        retries = new RetryWindow(context.metrics(), transactions, context.header());
        parts = parts(context);
        schema = ReplicatedPart.schemaOf(parts);
        handlers = new Handlers(parts);
        execution = new Execution(cluster, users::newest, retries);
        OtherState stored = new OtherState(parts);
        stored.addAll(storage, source);
        takeOver(stored, () -> {});
    }

    /**
     * Loads the state for a standalone program such as an offline tool; blocks on disk I/O.
     *
     * @param storage opened with {@link #keyspaces()}; the caller closes it
     * @throws NewerDataException if the storage holds rows of a later data version
     */
    public static ReplicatedState open(StorageBackend storage) {
        return new ReplicatedState(marked(storage, List.of()), StateContext.alone());
    }

    /** Keys refer to leases, so leases are loaded first. */
    private List<ReplicatedPart> parts(StateContext context) {
        Supplier<Header> newest = () -> context.header().get().withRevision(keys.currentRevision());
        LeasesPart leases = new LeasesPart(context.leases(), transactions::deleteKeys, newest);
        List<ReplicatedPart> all = new ArrayList<>(List.of(
                new ClusterPart(cluster, newest),
                new AuthPart(users, context.tokens(), newest),
                leases,
                new KeysPart(keys, transactions, leases::reattach, context.leases()::keysOf, context.header()),
                keysV2,
                usersV2,
                eraPart,
                retries));
        all.addAll(context.further());
        return List.copyOf(all);
    }

    public RetryWindow retries() {
        return retries;
    }

    /** The keyspaces that the storage must be opened with. */
    public static List<Keyspace> keyspaces() {
        return Stream.concat(EngineRows.keyspaces().stream(), Stream.of(MarkedStorage.KEYSPACE))
                .toList();
    }

    /**
     * Wraps a storage so that its data version is checked and recorded.
     *
     * @param further parts in addition to the built-in ones
     * @throws NewerDataException if the storage holds rows of a later release
     */
    public static StorageBackend marked(StorageBackend storage, List<ReplicatedPart> further) {
        List<RowKind> kinds = Stream.concat(
                        EngineRows.ALL.stream(), further.stream().flatMap(part -> part.rows().stream()))
                .toList();
        return new MarkedStorage(storage, kinds);
    }

    /**
     * Applies the next entries, stores their rows and the applied index in one batch, and publishes the changes to readers. The caller then
     * notifies listeners with {@link #afterPublication()}.
     *
     * @param observer is called for each command, but cannot change its effect
     * @return the effects of the entries; valid until the next call
     * @throws NewerDataException if an entry holds a command of a later release; this state must then no longer be used
     */
    public Turn apply(List<CommittedEntry> entries, EntryObserver observer) {
        return apply(entries, observer, Long.MAX_VALUE);
    }

    /** The same, but stops after the entry at which the key changes reach a size in memory; {@link #publishedIndex} tells where. */
    public Turn apply(List<CommittedEntry> entries, EntryObserver observer, long bytesMax) {
        turn.clear();
        for (int i = 0; i < entries.size() && keys.pendingBytes() < bytesMax; i++) {
            apply(entries.get(i), observer);
        }
        WriteBatch batch = turn.batch();
        parts.forEach(part -> part.drainInto(batch));
        applied.write(batch);
        storage.apply(batch);
        parts.forEach(ReplicatedPart::publish);
        publishedIndex = applied.index();
        return turn;
    }

    /** For a standalone program: applies the next entries, notifies listeners, and returns the results. */
    public Applied apply(List<CommittedEntry> entries) {
        ResultCollector results = new ResultCollector();
        apply(entries, results);
        afterPublication();
        return new Applied(results.results(), List.copyOf(turn.changes()));
    }

    private void apply(CommittedEntry entry, EntryObserver observer) {
        if (entry.index() != applied.index() + 1) {
            throw new IllegalStateException(
                    "entry " + entry.index() + " was delivered after entry " + applied.index() + " (CON-2)");
        }
        long wall = applied.wallMilliseconds();
        turn.enter(entry.index());
        if (entry instanceof CommittedEntry.Command command) {
            wall = Math.max(wall, execute(command, observer));
        } else if (entry instanceof CommittedEntry.MembershipChanged change) {
            cluster.applyMembership(change.membership(), turn.batch());
            observer.membershipChanged(change.context());
        }
        applied = new AppliedRow(entry.index(), Math.max(applied.term(), entry.term()), wall);
        observer.applied(entry, turn);
    }

    private long execute(CommittedEntry.Command entry, EntryObserver observer) {
        Command command = Command.decode(entry.payload());
        if (command == null) {
            LOGGER.warn("log entry {} is not a valid command and has no effect", entry.index());
            return 0;
        }
        turn.askedAt(command.wallMilliseconds());
        turn.calledBy(command.caller());
        // Skips a command whose leader was deposed before the command entered the log (CON-10).
        if (command.decidedTerm() == 0 || command.decidedTerm() == Math.max(applied.term(), entry.term())) {
            execute(handlers.of(command), command, entry, observer);
        } else if (entry.term() < applied.term()) {
            LOGGER.warn(
                    "log entry {} has no effect: the leader of term {} decided it, but it follows an entry of term {}",
                    entry.index(),
                    command.decidedTerm(),
                    applied.term());
        }
        return command.wallMilliseconds();
    }

    private <Q extends MessageLite, A> void execute(
            Handler<Q, A> handler, Command command, CommittedEntry.Command entry, EntryObserver observer) {
        Q parsed = observer.begin(handler, command, entry.payload());
        observer.executed(handler, execution.execute(handler, command, parsed, turn));
    }

    /** Notifies listeners of the last batch's changes. Call it after each {@link #apply}, once the callers have their responses. */
    public void afterPublication() {
        parts.forEach(ReplicatedPart::afterPublication);
    }

    /**
     * Loads the rows of another state alongside the current ones, and builds its in-memory structures. The current state keeps serving
     * until the result is installed. This method may run on any thread; installing must happen on the apply lane.
     */
    public LoadedRows load(SortedRows rows) {
        OtherState other = new OtherState(parts);
        return replacing(other, storage.load(other.hearing(rows)));
    }

    /**
     * Like {@link #load}, for an image in the format of this state's storage.
     *
     * @param index the last applied entry, according to the sender
     * @param checkpoint the sender's checkpoint of the key index, which saves reading most rows
     */
    public LoadedRows loadImage(InputStream image, long index, Optional<CheckpointFiles> checkpoint) {
        OtherState other = new OtherState(parts);
        return replacing(other, storage.images().orElseThrow().load(image, rows -> {
            other.addImage(rows, schema, index, checkpoint);
            return new WriteBatch();
        }));
    }

    private LoadedRows replacing(OtherState other, LoadedRows loaded) {
        return new LoadedRows() {
            @Override
            public void install() {
                takeOver(other, loaded::install);
            }

            @Override
            public void close() {
                loaded.close();
            }
        };
    }

    private void takeOver(OtherState other, Runnable install) {
        other.takeOver(() -> {
            install.run();
            applied = AppliedRow.read(storage);
        });
        publishedIndex = applied.index();
    }

    /** A point-in-time view that can be read while later entries are applied. The caller must close its rows. */
    public FrozenState freeze() {
        return new FrozenState(
                storage.snapshot(),
                applied(),
                cluster.view(),
                users.newest(),
                keys.compactRevision(),
                keys.finishedCompactRevision());
    }

    /**
     * Hashes a frozen state with algorithm {@link RowHash#VERSION}: the key history in the upper 32 bits, the other compared rows in the
     * lower. Any thread; blocks on disk I/O.
     *
     * @param revision the current revision when the state was frozen
     * @return empty if the history has been compacted since
     */
    public OptionalLong hash(FrozenState frozen, long revision) {
        OptionalInt history = keys.hash(revision, frozen.compactRevision());
        return history.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of((long) history.getAsInt() << Integer.SIZE
                        | Integer.toUnsignedLong(RowHash.ofComparedRows(frozen.rows(), parts)));
    }

    /**
     * The numbers that every correct member has after the last executed entry, also within a batch. Each follows from the stored rows
     * alone, so none depends on restarts, snapshots or the progress of a compaction. Takes constant time.
     */
    public StateFingerprint fingerprint() {
        return StateFingerprint.newBuilder()
                .setIndex(applied.index())
                .setTerm(applied.term())
                .setRevision(keys.currentRevision())
                .setCompactRevision(keys.writerCompactRevision())
                .setKeys(keys.currentKeys())
                .setLeases(leaseTable.size())
                .setAuthRevision(users.newest().revision())
                .setV2Index(keysV2.index())
                .build();
    }

    /** The latest time of any applied command, in milliseconds since 1970; 0 before the first. */
    public long wallMilliseconds() {
        return applied.wallMilliseconds();
    }

    /** The last applied entry, and the members after it. */
    public AppliedState applied() {
        return new AppliedState(applied.index(), applied.term(), cluster.membership());
    }

    /** The index of the last entry that is applied and published. Any thread. */
    public long publishedIndex() {
        return publishedIndex;
    }

    /**
     * The handler that executes a command. Any thread.
     *
     * @throws NewerDataException if no part has one
     */
    public Handler<?, ?> handlerOf(Command command) {
        return handlers.of(command);
    }

    /** The latest eras. Any thread. */
    public Eras eras() {
        return keys.eras();
    }

    /** Whether a restore has marked this state as pending, and no era has begun since. Any thread. */
    public boolean needsEra() {
        return eraPart.isPending();
    }

    /** All parts, in load order. */
    public List<ReplicatedPart> parts() {
        return parts;
    }

    /** The kinds of rows of all parts. */
    public Schema schema() {
        return schema;
    }

    public StorageBackend storage() {
        return storage;
    }

    public MvccStore keys() {
        return keys;
    }

    public LeaseTable<?> leases() {
        return leaseTable;
    }

    public TxnExecutor transactions() {
        return transactions;
    }

    public ClusterState cluster() {
        return cluster;
    }

    public AuthStore users() {
        return users;
    }

    public KeysV2Part keysV2() {
        return keysV2;
    }

    public AuthV2Part usersV2() {
        return usersV2;
    }
}
