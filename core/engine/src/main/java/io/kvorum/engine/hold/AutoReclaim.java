package io.kvorum.engine.hold;

import com.google.protobuf.MessageLite;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.admission.SpaceCheck;
import io.kvorum.engine.component.Component;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.hold.Holds.Resource;
import io.kvorum.engine.hold.ReclaimRule.Reading;
import io.kvorum.engine.hold.ReclaimRule.Store;
import io.kvorum.engine.hold.ReclaimRule.Usage;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.state.access.Caller;
import io.kvorum.state.cluster.ClusterView;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.MvccStore;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the limits for {@link ReclaimRule}, and carries out its decisions with the commands that an operator would send. Apply lane. */
public final class AutoReclaim implements Component {
    private static final Logger LOG = LoggerFactory.getLogger(AutoReclaim.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
    private static final Duration PROPOSAL_PAUSE = Duration.ofMillis(200);
    private static final Duration WARNING_PAUSE = Duration.ofMinutes(1);

    private final EngineConfig config;
    private final Holds holds;
    private final MvccStore keys;
    private final Proposals proposals;
    private final Supplier<CompletionStage<?>> flush;
    private final Metrics.Counter compactions;
    private final Set<String> recentWarnings = new HashSet<>();
    private @Nullable ReclaimRule rule;
    private long settledRevision;
    private boolean proposing;

    public AutoReclaim(EngineConfig config, Holds holds, Proposals proposals, Supplier<CompletionStage<?>> flush) {
        this.config = config;
        this.holds = holds;
        this.keys = holds.state.keys();
        this.proposals = proposals;
        this.flush = flush;
        this.settledRevision = keys.finishedCompactRevision();
        String help = "Compactions that this member made with --auto-reclaim, because a limit was running out.";
        this.compactions = holds.runtime.metrics().counter("kvorum_auto_reclaim_compactions_total", help);
    }

    /** Checks the limits periodically. A member whose data has diverged must not decide for the others. Any thread. */
    public void start(BooleanSupplier isDiverged) {
        after(CHECK_INTERVAL, () -> {
            Reading reading = read();
            holds.historyAwaited = reading.alarmed();
            if (rule == null) {
                rule = new ReclaimRule(config.compaction().reclaimRetention().orElseThrow(), reading);
            }
            rule.decide(reading)
                    .filter(due -> !proposing && !isDiverged.getAsBoolean())
                    .ifPresent(this::carryOut);
            start(isDiverged);
        });
    }

    /** A storage may count deleted rows until its next flush, as RocksDB does. */
    @Override
    public void onCompacted() {
        long removed = keys.finishedCompactRevision();
        Runnable measure = () -> {
            holds.space.measure();
            settledRevision = Math.max(settledRevision, removed);
        };
        flush.get().thenRun(() -> after(Duration.ZERO, measure));
    }

    @Override
    public void onReset() {
        rule = null;
        settledRevision = keys.finishedCompactRevision();
    }

    private Reading read() {
        SpaceCheck space = holds.space;
        ClusterView cluster = holds.state.cluster().view();
        long oldest = Math.max(1, keys.compactRevision());
        Store store = new Store(
                oldest, keys.publishedRevision(), keys.currentKeys(), space.usedBytes(), space.writtenBytes());
        // Others may use the disk too, so its limit is what the member has and can still get.
        long disk = store.bytes() + Math.max(0, Math.min(space.diskRoomBytes(), Long.MAX_VALUE / 2));
        List<Usage> limits = List.of(
                usage(Resource.QUOTA, holds.quotaBytes, true, settledRevision),
                usage(Resource.DISK, disk, cluster.voters().size() <= 1, settledRevision),
                usage(Resource.MEMORY, holds.memory.limit().bytes(), false, holds.memory.measuredRemoval()));
        boolean alarmed = cluster.alarms().contains(space.ownAlarm());
        return new Reading(holds.runtime.clock().nanoseconds(), store, limits, alarmed);
    }

    private Usage usage(Resource resource, long limit, boolean raisesAlarm, long measuredRemoval) {
        YieldRule.Room room = holds.room(resource);
        // A client that repeats the request that did not fit must not raise the alarm again.
        long needed = Math.max(room.negligible(), Math.min(config.limits().requestBytesMax(), limit / 4));
        boolean settled = measuredRemoval >= keys.compactRevision();
        return new Usage(resource, room.free(), limit, room.margin(), raisesAlarm ? needed : Long.MIN_VALUE, settled);
    }

    private void carryOut(ReclaimRule.Decision decision) {
        if (decision instanceof ReclaimRule.Compact compact) {
            CompactionRequest.Builder request = CompactionRequest.newBuilder().setRevision(compact.revision());
            propose(Operations.COMPACT, request.build(), () -> {
                compactions.increment();
                String age = "The oldest history that remains is at least "
                        + compact.kept().toSeconds() + " s old";
                warn("has compacted the history", compact.cause(), age + "; make more room to keep more");
            });
        } else if (decision instanceof ReclaimRule.Stuck stuck && stuck.liveData()) {
            // A storage may keep the space of deleted rows in its files.
            String remedy = stuck.cause().resource() == Resource.DISK
                    ? "free space on that disk, or delete keys and then run \"kvorumctl defrag\""
                    : "delete keys or raise that limit";
            warn("cannot remove live data", stuck.cause(), "History is not the cause; " + remedy);
        } else if (decision instanceof ReclaimRule.Stuck stuck) {
            String advice = "If this recurs, shorten --auto-reclaim-retention or make more room";
            warn("cannot compact the recent writes yet", stuck.cause(), advice);
        } else {
            AlarmRequest.Builder request = AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setMemberID(holds.space.ownAlarm().getMemberID())
                    .setAlarm(holds.space.ownAlarm().getAlarm());
            propose(Operations.ALARM, request.build(), () -> LOG.info("--auto-reclaim has disarmed the NOSPACE alarm"));
        }
    }

    private void warn(String event, Usage cause, String advice) {
        if (recentWarnings.add(event)) {
            LOG.warn("--auto-reclaim {}: {}. {}", event, cause.resource().describe(cause.free()), advice);
            after(WARNING_PAUSE, () -> recentWarnings.remove(event));
        }
    }

    /** After a failure, such as another member's earlier compaction, the rule decides again. */
    private <Q extends MessageLite, A> void propose(Operation<Q, A> operation, Q request, Runnable onSuccess) {
        proposing = true;
        Runnable resume = () -> after(PROPOSAL_PAUSE, () -> proposing = false);
        Consumer<A> success = response -> onSuccess.run();
        Reply<A> reply = Reply.of(success.andThen(response -> resume.run()), failure -> resume.run());
        RequestContext self = RequestContext.background(task -> after(Duration.ZERO, task));
        proposals.propose(self, Caller.INTERNAL, operation, request, reply);
    }

    private void after(Duration delay, Runnable task) {
        holds.runtime.schedule(holds.applyLane, delay, task);
    }
}
