package io.kvorum.state;

import com.google.protobuf.MessageLite;
import io.kvorum.api.answer.Header;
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
import io.kvorum.state.lease.LeaseTable;
import io.kvorum.state.lease.LeasesPart;
import io.kvorum.state.mvcc.MvccStore;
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
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All that members have alike, over a storage. Entries of the log change it, one list after the other; the same entries make the
 * same state and the same rows everywhere. It knows no consensus, no peers, no clients, no thread and no clock.
 *
 * <p>One thread at a time; what any thread may call says so.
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
    private final List<ReplicatedPart> parts;
    private final Schema schema;
    private final Handlers handlers;
    private final Execution execution;
    private final Turn turn = new Turn();
    private AppliedRow applied = AppliedRow.NONE;
    private volatile long publishedIndex;

    /**
     * Reads the state back; blocks for the disk.
     *
     * @param storage opened with {@link #keyspaces()} and those of further parts, and {@link #marked marked}; stays the
     *     caller's to close
     */
    public ReplicatedState(StorageBackend storage, StateContext context) {
        this.storage = storage;
        keys = new MvccStore(storage, context.metrics(), context.rowCacheBytes());
        leaseTable = context.leases();
        keys.useLeaseFilter(leaseTable.leaseFilter(keys::currentRevision));
        transactions = new TxnExecutor(keys, context.leases());
        users.measure(context.metrics());
        keysV2 = new KeysV2Part(context.metrics());
        usersV2 = new AuthV2Part(keysV2::skipIndexes);
        RetryWindow retries = new RetryWindow(context.metrics(), transactions, context.header());
        parts = parts(context, retries);
        schema = ReplicatedPart.schemaOf(parts);
        handlers = new Handlers(parts);
        execution = new Execution(cluster, users::newest, retries);
        OtherState stored = new OtherState(parts);
        stored.addAll(storage);
        takeOver(stored, () -> {});
    }

    /**
     * The state that a storage holds, for a program without a member around it; blocks for the disk.
     *
     * @param storage opened with {@link #keyspaces()}; stays the caller's to close
     * @throws NewerDataException if a later release has written it
     */
    public static ReplicatedState open(StorageBackend storage) {
        return new ReplicatedState(marked(storage, List.of()), StateContext.alone());
    }

    /** Keys name leases, so these are taken over first. */
    private List<ReplicatedPart> parts(StateContext context, RetryWindow retries) {
        Supplier<Header> newest = () -> context.header().get().withRevision(keys.currentRevision());
        LeasesPart leases = new LeasesPart(context.leases(), transactions::deleteKeys, newest);
        List<ReplicatedPart> all = new ArrayList<>(List.of(
                new ClusterPart(cluster, newest),
                new AuthPart(users, context.tokens(), newest),
                leases,
                new KeysPart(
                        keys,
                        transactions,
                        leases::reattach,
                        context.leases()::keysOf,
                        context.header(),
                        context.checkpoint()),
                keysV2,
                usersV2,
                retries));
        all.addAll(context.further());
        return List.copyOf(all);
    }

    /** What the storage must be opened with. */
    public static List<Keyspace> keyspaces() {
        return Stream.concat(EngineRows.keyspaces().stream(), Stream.of(MarkedStorage.KEYSPACE))
                .toList();
    }

    /**
     * The same storage, refused if it holds rows of a later release.
     *
     * @param further parts beside the state's own
     * @throws NewerDataException if it does
     */
    public static StorageBackend marked(StorageBackend storage, List<ReplicatedPart> further) {
        List<RowKind> kinds = Stream.concat(
                        EngineRows.ALL.stream(), further.stream().flatMap(part -> part.rows().stream()))
                .toList();
        return new MarkedStorage(storage, kinds);
    }

    /**
     * Applies the next entries: their rows are stored in one batch, with how far it goes, and readers see what has changed. The
     * program tells those who follow the state with {@link #afterPublication()}.
     *
     * @param observer has a part in the execution of each command; none in its effect
     * @return what they leave behind, until the next call
     * @throws NewerDataException if there is a command of a later release among them: this state must not go on
     */
    public Turn apply(List<CommittedEntry> entries, EntryObserver observer) {
        turn.clear();
        for (int i = 0; i < entries.size(); i++) {
            apply(entries.get(i), observer);
        }
        WriteBatch batch = turn.batch();
        parts.forEach(part -> part.drainInto(batch));
        applied.write(batch);
        schema.requireAgreed(batch, cluster.view()::agreesOn);
        storage.apply(batch);
        parts.forEach(ReplicatedPart::publish);
        publishedIndex = applied.index();
        return turn;
    }

    /** The same for a program without a member around the state: applies the next entries, and gives what they came to. */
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
        applied = new AppliedRow(entry.index(), entry.term(), wall);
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
        // Else it was decided by a leader that was none any more when it entered the log (CON-10).
        if (command.decidedTerm() == 0 || command.decidedTerm() == entry.term()) {
            execute(handlers.of(command), command, entry, observer);
        }
        return command.wallMilliseconds();
    }

    private <Q extends MessageLite, A> void execute(
            Handler<Q, A> handler, Command command, CommittedEntry.Command entry, EntryObserver observer) {
        Q parsed = observer.begin(handler, command, entry.payload());
        observer.executed(handler, execution.execute(handler, command, parsed, turn));
    }

    /** Tells those who follow the state what the last entries have changed. After each {@link #apply}, once callers are answered. */
    public void afterPublication() {
        parts.forEach(ReplicatedPart::afterPublication);
    }

    /**
     * Writes all rows of another state beside the present ones, and builds beside the present state what is derived from them. Both
     * serve until the rows are installed, which is a call of the thread that applies; this one may be any other.
     */
    public LoadedRows load(SortedRows rows) {
        OtherState other = new OtherState(parts);
        return replacing(other, storage.load(other.hearing(rows)));
    }

    /**
     * The same for an image in the format of this state's storage.
     *
     * @param index the last applied entry, according to the sender
     */
    public LoadedRows loadImage(InputStream image, long index) {
        OtherState other = new OtherState(parts);
        return replacing(other, storage.images().orElseThrow().load(image, rows -> {
            ImageRows.verify(other.hearing(rows), schema, index);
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

    /** The state of this moment, for somebody who reads it while others are applied; its rows are to be closed. */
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
     * lower. Any thread; blocks for the disk.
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

    /** The latest time of any applied command, in milliseconds since 1970; 0 before the first. */
    public long wallMilliseconds() {
        return applied.wallMilliseconds();
    }

    /** The last applied entry, and the members after it. */
    public AppliedState applied() {
        return new AppliedState(applied.index(), applied.term(), cluster.membership());
    }

    /** How far everything is applied and published. Any thread. */
    public long publishedIndex() {
        return publishedIndex;
    }

    /**
     * Who executes a command. Any thread.
     *
     * @throws NewerDataException if no part does
     */
    public Handler<?, ?> handlerOf(Command command) {
        return handlers.of(command);
    }

    /** All parts, in the order in which they are taken over. */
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
