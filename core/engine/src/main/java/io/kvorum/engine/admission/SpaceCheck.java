package io.kvorum.engine.admission;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.config.Limits;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageStats;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the rows have room under the quota (R306). Their size is looked up a few times a second and what was written
 * since is added, so that asking costs nothing. It may change a reply and raise an alarm, never an effect.
 *
 * <p>It also keeps a reserve on the storage's disk for deletions and compactions. That concerns one member, and the alarm would stop
 * the writes of all, so only a sole voter raises it; any other member rejects its own clients' writes until it has space again.
 *
 * <p>Who is refused hears of it when the alarm is active, so that whoever then asks for the member's health learns why.
 */
public final class SpaceCheck {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(250);

    /** More than the default log needs for its next segment, so that on a shared disk the log still takes deletions. */
    private static final long DISK_RESERVE_BYTES = 64L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SpaceCheck.class);

    private final EngineConfig config;
    private final NodeRuntime runtime;
    private final StorageBackend backend;
    private final Proposals proposals;
    private final AlarmMember alarm;
    private final Supplier<List<AlarmMember>> activeAlarms;
    private final LongSupplier usableDiskBytes;
    private final BooleanSupplier isSoleVoter;
    private final LongSupplier removedRevision;
    private final SpaceAlarmLog alarmLog = new SpaceAlarmLog();
    private Runnable beforeMeasuring = () -> {};
    private volatile long usable = Long.MAX_VALUE;
    private volatile long sampled;
    private volatile long writtenSince;
    private volatile long writes;
    private long written;
    private volatile long pinned;
    private volatile long sampledRemoval = -1;
    private volatile long delayedRemoval = -1;
    private volatile boolean reclaiming;
    private volatile long refusedCost;
    private long uncounted;

    /**
     * @param activeAlarms of all members; any thread
     * @param removedRevision the last compaction revision whose rows have been removed
     */
    public SpaceCheck(
            EngineConfig config,
            NodeRuntime runtime,
            StorageBackend backend,
            Proposals proposals,
            Supplier<List<AlarmMember>> activeAlarms,
            LongSupplier usableDiskBytes,
            BooleanSupplier isSoleVoter,
            LongSupplier removedRevision) {
        this.config = config;
        this.runtime = runtime;
        this.backend = backend;
        this.proposals = proposals;
        this.alarm = AlarmMember.newBuilder()
                .setMemberID(config.member().id().value())
                .setAlarm(AlarmType.NOSPACE)
                .build();
        this.activeAlarms = activeAlarms;
        this.usableDiskBytes = backend.limits().durable() ? usableDiskBytes : () -> Long.MAX_VALUE;
        this.isSoleVoter = isSoleVoter;
        this.removedRevision = removedRevision;
        runtime.metrics()
                .gauge(
                        "kvorum_storage_lacks_space",
                        "1 while writes are rejected because the storage's disk is nearly full.",
                        () -> lacksDiskSpace() ? 1 : 0);
        this.sampled = backend.stats().inUse();
    }

    /** Whether the storage's disk is nearly full, as of the last measurement and the writes since. Any thread. */
    public boolean lacksDiskSpace() {
        return diskRoomBytes() < 0;
    }

    /** The free space of the storage's disk above its reserve; negative below it. Any thread. */
    public long diskRoomBytes() {
        return usable - writtenSince - DISK_RESERVE_BYTES;
    }

    /** The size that counts against the quota. Any thread. */
    public long usedBytes() {
        return sampled + writtenSince;
    }

    /** What open storage snapshots kept at the last measurement. Any thread. */
    public long pinnedBytes() {
        return pinned;
    }

    /**
     * A client has delayed the removal for this compaction revision, so its rows must not raise the alarm. They are smaller than the quota,
     * so twice the quota still applies. Any thread.
     *
     * @param revision -1 ends the suspension
     */
    public void suspendQuotaUntilRemoved(long revision) {
        delayedRemoval = revision;
    }

    /** Whether {@code --auto-reclaim} has history to remove, which suspends the quota in the same way. Apply lane. */
    public void setReclaiming(boolean suspendsQuota) {
        reclaiming = suspendsQuota;
        uncounted = suspendsQuota ? 0 : uncounted;
    }

    /** Begins to look at the size on the apply lane, which is also the one that writes. */
    public void start(Lane applyLane) {
        sample(applyLane);
    }

    /** Sets the step that waits for queued writes. A storage that hangs then also stalls the apply lane, which is monitored. */
    public void beforeMeasuring(Runnable step) {
        beforeMeasuring = step;
    }

    /** Apply lane: so many bytes were written. */
    public void noteWritten(long bytes) {
        writtenSince += bytes;
        written += bytes;
    }

    /** The sum of all such bytes. Apply lane. */
    public long writtenBytes() {
        return written;
    }

    /** The ID of any present or former member with a NOSPACE alarm, or 0. An alarm without an ID is an operator's. Any thread. */
    public long memberAlarm() {
        return activeAlarms.get().stream()
                .filter(active -> active.getAlarm() == AlarmType.NOSPACE)
                .mapToLong(AlarmMember::getMemberID)
                .reduce(0, (found, next) -> found != 0 ? found : next);
    }

    /** With {@code --auto-reclaim}, members with more room disarm this one's alarm, so it lists that while it is full. Any thread. */
    public List<AlarmMember> withAlarm(List<AlarmMember> alarms) {
        boolean full = (refusedCost > 0 || isExceededBy(1))
                && config.compaction().reclaimRetention().isPresent();
        return full
                ? Stream.concat(alarms.stream(), Stream.of(alarm)).distinct().toList()
                : alarms;
    }

    /** A client has disarmed NOSPACE, so only a member that rejects every write keeps listing it. Any thread. */
    public void onDisarmed() {
        if (!isExceededBy(1) && !lacksDiskSpace()) {
            refusedCost = 0;
        }
    }

    /** Counts a command if it is of a kind that needs space. Apply lane. */
    public void noteExecuted(Operation<?, ?> kind) {
        boolean writesKeys = kind == Operations.PUT || kind == Operations.TXN || kind == Operations.V2_KEY_WRITE;
        if (writesKeys || kind == Operations.LEASE_GRANT) {
            writes++;
        } else if (kind == Operations.ALARM && memberAlarm() == 0) {
            // After a disarming, the next write must not raise the alarm again for space that has just been freed.
            if (isExceededBy(config.limits().requestBytesMax()) || lacksDiskSpace()) {
                measure();
            }
        }
    }

    /** The number of such commands since the start, from the clients of all members. Any thread. */
    public long writes() {
        return writes;
    }

    /** Like {@link #measure}, and leaves so many bytes of the storage uncounted until they can be {@linkplain #setReclaiming reclaimed}. Apply lane. */
    public void measureWithout(long bytes) {
        uncounted = bytes;
        measure();
    }

    /** Looks the size up at once: other rows may have taken the place of all. Apply lane. */
    public void measure() {
        beforeMeasuring.run();
        StorageStats stats = backend.stats();
        sampled = Math.max(0, stats.inUse() - uncounted);
        pinned = stats.pinned();
        measureDisk();
        writtenSince = 0;
        sampledRemoval = removedRevision.getAsLong();
        if (!isExceededBy(refusedCost) && !lacksDiskSpace()) {
            refusedCost = 0;
        }
    }

    private void measureDisk() {
        boolean lacked = usable < DISK_RESERVE_BYTES;
        usable = usableDiskBytes.getAsLong();
        if (usable < DISK_RESERVE_BYTES && !lacked) {
            LOG.warn(
                    "the storage's disk has less than 64 MiB free, so this member rejects writes other than deletions and compactions; free space on that disk");
        } else if (usable >= DISK_RESERVE_BYTES && lacked) {
            LOG.info("the storage's disk has enough free space again");
        }
    }

    /**
     * Returns whether a request of this cost fits, and otherwise rejects it. Any thread. A request with an ID may repeat one that was
     * applied, so it never gets an error that denies this.
     */
    public boolean admit(RequestContext context, long cost, Reply<?> reply) {
        boolean mayBeDone = context.retryId().isPresent();
        if (!mayBeDone && isExceededBy(cost)) {
            refuse(context, cost, reply::fail);
        } else if (cost == 0 || !lacksDiskSpace()) {
            if (refusedCost > 0 && cost > 0 && !mayBeDone) {
                refusedCost = 0; // Smaller writes fit, so the member is not full.
            }
            return true;
        } else if (!isSoleVoter.getAsBoolean()) {
            String text = "the disk of this member is nearly full";
            reply.fail(
                    mayBeDone
                            ? KvorumException.withText(StatusCode.UNAVAILABLE, text, Retry.UNKNOWN_OUTCOME)
                            : new KvorumException(ErrorCode.NO_SPACE));
        } else if (mayBeDone) {
            warn(context);
            return true;
        } else {
            refuse(context, cost, reply::fail);
        }
        return false;
    }

    /** Whether a request of this cost does not fit any more; one that costs nothing always fits. Any thread. */
    public boolean isExceededBy(long cost) {
        int quotas = reclaiming || sampledRemoval < delayedRemoval ? 2 : 1;
        return cost > 0
                && config.limits().quotaBytes() != Limits.NO_QUOTA
                && (usedBytes() + cost) / quotas >= config.limits().quotaBytes();
    }

    private void refuse(RequestContext context, long cost, Consumer<KvorumException> refusal) {
        refusedCost = Math.min(cost, config.limits().quotaBytes() / 4);
        Runnable refuse = () -> refusal.accept(new KvorumException(ErrorCode.NO_SPACE));
        if (activeAlarms.get().contains(alarm)) {
            context.homeExecutor().execute(refuse);
        } else {
            raiseAlarm(context, refuse);
        }
    }

    /** Sees to the alarm without refusing anybody. Any thread. */
    public void warn(RequestContext context) {
        if (!activeAlarms.get().contains(alarm)) {
            raiseAlarm(context, () -> {});
        }
    }

    /** @param then runs if it is not raised as well: the next one who is refused raises it */
    private void raiseAlarm(RequestContext context, Runnable then) {
        AlarmRequest raise = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                .setMemberID(alarm.getMemberID())
                .setAlarm(alarm.getAlarm())
                .build();
        proposals.propose(
                context.detached(),
                Caller.INTERNAL,
                Operations.ALARM,
                raise,
                Reply.of(raised -> then.run(), notRaised -> then.run()));
    }

    private void sample(Lane lane) {
        measure();
        alarmLog.update(activeAlarms.get());
        runtime.scheduleTick(lane, SAMPLE_INTERVAL, () -> sample(lane));
    }
}
