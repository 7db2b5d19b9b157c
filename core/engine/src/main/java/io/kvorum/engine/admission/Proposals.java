package io.kvorum.engine.admission;

import com.google.protobuf.MessageLite;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.v2pb.KeyWriteRequest;
import io.kvorum.engine.component.Component;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.config.ReadOnly;
import io.kvorum.engine.progress.Condition;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.access.Caller;
import io.kvorum.state.cluster.Feature;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import io.kvorum.state.txn.WriteCost;
import io.kvorum.state.v2.KeysV2Part;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Brings requests into the log and outcomes back to their callers.
 *
 * <p>{@link #propose} runs on the caller's thread and never blocks. The apply lane {@link #take takes} the one that waits
 * for the command it applies; a failed proposal or the sweep takes those whose command will not come.
 */
public final class Proposals implements Component {
    /** How many may wait at once; more are refused. */
    static final int CAPACITY = 1 << 16;

    private static final Duration SWEEP_INTERVAL = Duration.ofMillis(100);

    /** Commands up to this length are bounded by their number alone. */
    private static final int SMALL_COMMAND_BYTES = 4 * 1024;

    /** How often a caller looks at the backlog: asking for every request would cost more than it is worth. */
    private static final int BACKLOG_SAMPLING = 32;

    private final EngineConfig config;
    private final NodeRuntime runtime;
    private final PendingTable table;
    private final LongSupplier appliedIndex;
    private final BooleanSupplier leaderKnown;
    private final LongFunction<ErrorCode> timeoutReason;
    private final Predicate<Feature> enabledFeature;
    private final Metrics.Counter failed;
    private final RequestTimes times;
    private final BooleanSupplier eraPending;
    private final HeapCheck heap;
    private final RequestIdShares requestIds;
    private final Supplier<Condition> condition;
    /** Commands that nobody has got yet, as nobody leads; each belongs to one in the table, which bounds them. */
    private final ConcurrentLinkedQueue<Long> parked = new ConcurrentLinkedQueue<>();

    private volatile Consensus consensus;
    private volatile Optional<ReadOnly> readOnly = Optional.empty();
    private volatile boolean stopped;
    private volatile boolean backlogged;

    /** Apply lane. */
    private long appliedTerm;
    /** The latest term whose first entry caused a command to be proposed again. */
    private long retryTerm;

    /**
     * Makes a path that takes nothing yet.
     *
     * @param appliedIndex how far this member has applied; any thread
     * @param leaderKnown whether somebody leads; any thread
     * @param timeoutReason the error of a request that was handed over and not committed in time, by the monotonic time at
     *     which it came; any thread
     * @param enabledFeature whether the log may contain entries that need a feature; any thread
     * @param eraPending whether clients' requests must wait, so that they cause no revision; any thread
     */
    public Proposals(
            EngineConfig config,
            NodeRuntime runtime,
            LongSupplier appliedIndex,
            BooleanSupplier leaderKnown,
            LongFunction<ErrorCode> timeoutReason,
            Predicate<Feature> enabledFeature,
            BooleanSupplier eraPending,
            HeapCheck heap,
            RequestIdShares requestIds,
            Supplier<Condition> condition) {
        this.condition = condition;
        this.eraPending = eraPending;
        this.heap = heap;
        this.requestIds = requestIds;
        this.config = config;
        this.runtime = runtime;
        this.appliedIndex = appliedIndex;
        this.leaderKnown = leaderKnown;
        this.timeoutReason = timeoutReason;
        this.enabledFeature = enabledFeature;
        this.table = new PendingTable(CAPACITY, runtime.random("request-id").nextInt());
        this.times = new RequestTimes(runtime);
        Metrics metrics = runtime.metrics();
        this.failed = metrics.counter(
                "etcd_server_proposals_failed_total", "Proposals from this member that failed or timed out.");
        metrics.gauge(
                "etcd_server_proposals_pending",
                "Proposals from this member that are waiting for their result.",
                table::size);
    }

    /** Names the algorithm that takes proposals from now on, and begins to sweep. Once. */
    public void start(Consensus algorithm, Lane sweepLane) {
        consensus = algorithm;
        readOnly = ReadOnly.of(algorithm);
        scheduleSweep(sweepLane);
    }

    /**
     * Proposes a client's request.
     *
     * @param caller whose rights are judged when it is applied
     * @param reply gets the outcome that the apply path finds, or an error of this path (R58, R59, R60)
     */
    public <Q extends MessageLite, A> void propose(
            RequestContext context, Caller caller, Operation<Q, A> operation, Q request, Reply<A> reply) {
        if (stopped) {
            reply.fail(new KvorumException(ErrorCode.STOPPED));
            return;
        }
        if (readOnly.isPresent()) {
            reply.fail(readOnly.get().refusal());
            return;
        }
        if (caller.isOutside() && !enabledFeature.test(Feature.OUTSIDE_USERS)) {
            reply.fail(KvorumException.withText(
                    StatusCode.FAILED_PRECONDITION,
                    "outside users cannot write or log in until every member supports them; start, upgrade or remove the members that this member's log names",
                    Retry.NEVER));
            return;
        }
        if (condition.get().lagging() && !(context instanceof Cleanup)) {
            reply.fail(ErrorCode.MEMBER_LAGGING.exception());
            return;
        }
        long id = table.nextId();
        if (isBacklogged(id)) {
            reply.fail(new KvorumException(ErrorCode.TOO_MANY_REQUESTS));
            return;
        }
        long now = runtime.clock().nanoseconds();
        String retryId = context.retryId().orElse("");
        if (!retryId.isEmpty() && !Command.isRetryId(retryId)) {
            reply.fail(retryIdTooLong());
            return;
        }
        Bytes command = Command.encode(
                caller,
                operation,
                id,
                config.member().id().value(),
                runtime.clock().wallMilliseconds(),
                0,
                retryId,
                request);
        if (command.length() > config.limits().requestBytesMax()) {
            reply.fail(new KvorumException(ErrorCode.REQUEST_TOO_LARGE));
            return;
        }
        Pending<Q, A> pending = new Pending<>(
                id,
                command,
                request,
                context,
                reply,
                times,
                operation,
                now,
                now + config.timing().requestTimeout().toNanos());
        try {
            pending.admit(heap);
        } catch (KvorumException refusal) {
            reply.fail(refusal);
            return;
        }
        if (!hold(command, pending)
                || (!retryId.isEmpty() && !requestIds.admit(caller.user(), context.peerAddress(), request))
                || !table.add(pending)) {
            pending.fail(new KvorumException(ErrorCode.TOO_MANY_REQUESTS));
            return;
        }
        // A close since the first look may have emptied the table before this request was in it.
        if (stopped && table.take(id) != null) {
            pending.fail(new KvorumException(ErrorCode.STOPPED));
            return;
        }
        hand(pending);
    }

    private static KvorumException retryIdTooLong() {
        return KvorumException.withText(
                StatusCode.INVALID_ARGUMENT,
                "kvorum-request-id is longer than " + Command.RETRY_ID_BYTES_MAX + " bytes",
                Retry.NEVER);
    }

    /** The command stays in memory when its client has gone, so the call's own account does not cover it. */
    private boolean hold(Bytes command, Pending<?, ?> pending) {
        return command.length() <= SMALL_COMMAND_BYTES || pending.hold(runtime.clientMemory(), command.length());
    }

    private void hand(Pending<?, ?> pending) {
        if (eraPending.getAsBoolean()) {
            park(pending.id(), ErrorCode.CONTEXT_DEADLINE_EXCEEDED);
            return;
        }
        Attempt attempt = new Attempt(this, pending.id());
        pending.setAttempt(attempt);
        consensus.propose(
                pending.command(), freesSpace(pending) ? ProposalKind.INTERNAL : ProposalKind.CLIENT, attempt);
    }

    /** Requests that an operator needs in order to free space may use the rest of a nearly full log. */
    private static boolean freesSpace(Pending<?, ?> pending) {
        Operation<?, ?> operation = pending.operation();
        return operation == Operations.COMPACT
                || operation == Operations.REVISION_BUMP
                || operation == Operations.DELETE_RANGE
                || operation == Operations.ALARM
                || operation == Operations.LOGIN
                || operation == Operations.LEASE_REVOKE
                || operation == Operations.LEASE_CHECKPOINT
                || pending.request() instanceof TxnRequest txn && WriteCost.of(txn) == 0
                || pending.request() instanceof KeyWriteRequest write && KeysV2Part.cost(write) == 0;
    }

    /** Entries up to one of this term were applied, so commands of earlier terms that are still awaited are proposed again. Apply lane. */
    public void onTermApplied(long term) {
        if (term > appliedTerm) {
            appliedTerm = term;
            for (Pending<?, ?> pending : table.waiting()) {
                Attempt attempt = pending.attempt();
                if (attempt != null && attempt.endIfBefore(term) && isAwaited(pending.context())) {
                    retryTerm = term;
                    hand(pending);
                }
            }
        }
    }

    /** Stops the member before it applies what may be the original of a command that it has proposed again. Apply lane. */
    public void requireNoLateCommand(List<CommittedEntry> entries) {
        for (CommittedEntry entry : entries) {
            if (entry.term() < retryTerm && entry instanceof CommittedEntry.Command) {
                String reason = "the consensus plug-in delivered entry " + entry.index() + " of term " + entry.term()
                        + " after an entry of term " + retryTerm + ", so a request could be applied twice;"
                        + " a plug-in whose terms can decrease must not call ProposalListener.onTerm";
                runtime.halt(reason, null);
                throw new IllegalStateException(reason);
            }
        }
    }

    private boolean isAwaited(RequestContext context) {
        return !(context instanceof Abandonable write ? write.abandoned() : context.cancelled())
                && (context.deadlineNanos() == RequestContext.NO_DEADLINE
                        || context.deadlineNanos() - runtime.clock().nanoseconds() > 0);
    }

    @Override
    public void onReset() {
        table.waiting().stream().map(Pending::attempt).filter(Objects::nonNull).forEach(Attempt::forgetTerm);
    }

    /** Once somebody leads, what waited for that is proposed. */
    @Override
    public void onLeaderChanged(Optional<MemberId> leader) {
        if (leader.isPresent()) {
            proposeParked();
        }
    }

    /**
     * Proposes something of this node's own, which nobody waits for: whoever wants it looks at the state later and
     * proposes again.
     *
     * @param decidedTerm the term in which this node decided it as the leader, or 0 (CON-10)
     */
    public <Q extends MessageLite> void proposeInternal(Operation<Q, ?> operation, Q request, long decidedTerm) {
        proposeInternal(operation, request, decidedTerm, () -> {});
    }

    /**
     * Proposes an expiry, like {@link #proposeInternal}. It causes a revision, so it fails while an era is pending.
     *
     * @param onFailure runs on any thread if the command will certainly not commit
     */
    public <Q extends MessageLite> void proposeExpiry(
            Operation<Q, ?> operation, Q request, long decidedTerm, Runnable onFailure) {
        if (eraPending.getAsBoolean()) {
            onFailure.run();
        } else {
            proposeInternal(operation, request, decidedTerm, onFailure);
        }
    }

    private <Q extends MessageLite> void proposeInternal(
            Operation<Q, ?> operation, Q request, long decidedTerm, Runnable onFailure) {
        if (stopped || readOnly.isPresent()) {
            return;
        }
        Bytes command = Command.encode(
                Caller.INTERNAL,
                operation,
                table.nextId(),
                config.member().id().value(),
                runtime.clock().wallMilliseconds(),
                decidedTerm,
                request);
        consensus.propose(command, ProposalKind.INTERNAL, failure -> {
            failed.increment();
            onFailure.run();
        });
    }

    /**
     * Takes the one who waits for this command, or gives null if nobody here does.
     *
     * @param entry the command as it stands in the log
     */
    public Pending<?, ?> take(Command command, Bytes entry) {
        Pending<?, ?> waiting = takeWaiting(command, entry);
        if (command.retryId().isEmpty()) {
            return waiting;
        } else if (waiting == null) {
            requestIds.onAppliedForOther();
        } else {
            requestIds.onApplied(waiting.request());
        }
        return waiting;
    }

    private Pending<?, ?> takeWaiting(Command command, Bytes entry) {
        if (command.origin() != config.member().id().value()) {
            return null;
        }
        Pending<?, ?> waiting = table.peek(command.requestId());
        if (waiting == null || !waiting.waitsFor(entry)) {
            return null;
        }
        waiting.setExecuted();
        return table.take(command.requestId());
    }

    @Override
    public void close() {
        stopped = true;
        Outcomes outcomes = new Outcomes();
        for (Pending<?, ?> pending : table.takeAll()) {
            pending.refuse(new KvorumException(ErrorCode.STOPPED));
            outcomes.add(pending);
        }
        outcomes.deliver();
    }

    private boolean isBacklogged(long id) {
        if (id % BACKLOG_SAMPLING == 0 || backlogged) {
            backlogged = consensus.status().commitIndex() - appliedIndex.getAsLong() > EngineConfig.BACKLOG_MAX;
        }
        return backlogged;
    }

    /** The command will certainly not commit. */
    void fail(long id, ProposalFailure failure) {
        if (failure instanceof ProposalFailure.NotLeader) {
            park(id, ErrorCode.CONTEXT_DEADLINE_EXCEEDED);
            return;
        }
        if (failure instanceof ProposalFailure.NoSpace && condition.get().mayFindSpace()) {
            park(id, ErrorCode.NO_SPACE);
            return;
        }
        refuse(id, describe(failure));
    }

    private void refuse(long id, KvorumException reason) {
        Pending<?, ?> pending = table.take(id);
        if (pending != null) {
            failed.increment();
            Outcomes one = new Outcomes();
            pending.refuse(reason);
            one.add(pending);
            one.deliver();
        }
    }

    /** No leader has accepted the command, so it is safe to propose it again once there is one with log space (R58). */
    private void park(long id, ErrorCode timeoutError) {
        Pending<?, ?> pending = table.peek(id);
        if (pending != null) {
            pending.park(timeoutError);
            parked.add(id);
        }
    }

    private void proposeParked() {
        // Those that are parked again meanwhile wait for the next time.
        for (int left = parked.size(); left > 0; left--) {
            Long next = parked.poll();
            Pending<?, ?> pending = next == null ? null : table.peek(next);
            Optional<ErrorCode> timeoutError = pending == null ? Optional.empty() : pending.unpark();
            if (timeoutError.isPresent() && !(pending.context() instanceof Abandonable write && !isAwaited(write))) {
                hand(pending);
            } else {
                timeoutError.ifPresent(error -> refuse(next, error.exception()));
            }
        }
    }

    private static KvorumException describe(ProposalFailure failure) {
        if (failure instanceof ProposalFailure.Overloaded) {
            return new KvorumException(ErrorCode.TOO_MANY_REQUESTS);
        }
        if (failure instanceof ProposalFailure.NoSpace) {
            return new KvorumException(ErrorCode.NO_SPACE);
        }
        return KvorumException.withText(StatusCode.UNKNOWN, "raft proposal dropped");
    }

    private void scheduleSweep(Lane lane) {
        runtime.scheduleTick(lane, SWEEP_INTERVAL, () -> {
            sweep();
            if (!stopped) {
                scheduleSweep(lane);
            }
        });
    }

    private void sweep() {
        requestIds.tick();
        long now = runtime.clock().nanoseconds();
        Outcomes outcomes = new Outcomes();
        for (Pending<?, ?> late = table.takeExpired(now); late != null; late = table.takeExpired(now)) {
            failed.increment();
            ErrorCode code = late.unpark().orElse(timeoutReason.apply(late.begunNanoseconds()));
            late.refuse(new KvorumException(code));
            outcomes.add(late);
        }
        outcomes.deliver();
        if (!parked.isEmpty()) {
            if (leaderKnown.getAsBoolean()) {
                proposeParked();
            } else {
                parked.removeIf(one -> table.peek(one) == null);
            }
        }
    }
}
