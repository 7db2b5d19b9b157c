package io.kvorum.replication.driver;

import io.kvorum.replication.driver.log.LogWriter;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.consensus.SnapshotProgress;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.spi.peer.PeerCallException;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the machine's state to followers for whom the log does not reach back far enough: one sending per follower, one
 * source for all. The source stays a while after a failure, so that a follower who comes back goes on where he was; and as
 * long as it is there, the log keeps what follows it. Protocol lane.
 */
final class SnapshotSender {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);
    private static final Duration UNUSED_MAX = Duration.ofSeconds(30);
    /** An older source is not sent again: it would hold the log for ever if a follower failed for ever. */
    private static final Duration AGE_MAX = Duration.ofMinutes(10);

    private static final Duration FIRST_DELAY = Duration.ofMillis(250);
    private static final int DOUBLINGS_MAX = 6;

    /** After a follower has refused the rows too, only one of this many failures leads to rows again, because they are costly to prepare. */
    private static final int FAILURES_PER_FALLBACK = 8;

    private static final SnapshotProgress PREPARING = new SnapshotProgress(0, 0, Duration.ZERO);

    private final NodeRuntime runtime;
    private final Lane protocolLane;
    private final ReplicatedStateMachine machine;
    private final LogWriter writer;
    private final SnapshotRate rate;
    private final ToLongFunction<MemberId> backlog;
    private final Sending sending;
    private final Ended ended;
    /** Tries in sequence that failed. */
    private final TreeMap<MemberId, Integer> failures = new TreeMap<>();
    /** Who is being sent to, or waits for a source or for the next try. */
    private final TreeSet<MemberId> busy = new TreeSet<>();

    /** The followers that have received the source, with their backlog when it was last checked. */
    private final TreeMap<MemberId, Long> replaying = new TreeMap<>();

    /** The followers whose transfer of a source that is not portable has failed, until they have received or refused another. */
    private final TreeSet<MemberId> needPortable = new TreeSet<>();

    private final TreeSet<MemberId> refusedPortable = new TreeSet<>();

    private final List<MemberId> waiting = new ArrayList<>();
    private final Map<MemberId, Supplier<SnapshotProgress>> progress = new ConcurrentSkipListMap<>();
    private SnapshotSource source;
    private boolean outdated;
    private int users;
    private boolean making;
    private long madeAt;
    private long usedAt;
    private volatile boolean stopped;

    /** Brings a snapshot to a member; see {@link io.kvorum.spi.peer.PeerTransport#sendSnapshot}. */
    @FunctionalInterface
    interface Sending {
        CompletionStage<Void> send(MemberId to, SnapshotSource source);
    }

    /** A sending is over; {@code index} is 0 if it failed. */
    @FunctionalInterface
    interface Ended {
        void ended(MemberId follower, long index);
    }

    /** @param backlog the entries that a follower lacks, beyond those that the log keeps anyway */
    SnapshotSender(
            NodeRuntime runtime,
            Lane protocolLane,
            ReplicatedStateMachine machine,
            LogWriter writer,
            SnapshotRate rate,
            ToLongFunction<MemberId> backlog,
            Sending sending,
            Ended ended) {
        this.runtime = runtime;
        this.protocolLane = protocolLane;
        this.machine = machine;
        this.writer = writer;
        this.rate = rate;
        this.backlog = backlog;
        this.sending = sending;
        this.ended = ended;
    }

    /** A follower needs a snapshot; asking again while he is served changes nothing. */
    void want(MemberId follower) {
        if (busy.add(follower)) {
            waiting.add(follower);
            progress.put(follower, () -> PREPARING);
            serve();
        }
    }

    /** Any thread. */
    Map<MemberId, SnapshotProgress> progress() {
        Map<MemberId, SnapshotProgress> now = new TreeMap<>();
        progress.forEach((follower, transfer) -> now.put(follower, transfer.get()));
        return now;
    }

    /** Any thread: ends everything; what is being read is closed when its reader has noticed. */
    void stop() {
        stopped = true;
        protocolLane.offer(this::closeIfUnused);
    }

    private void serve() {
        if (waiting.isEmpty() || stopped) {
            return;
        }
        if (source != null && !usable()) {
            if (users > 0) {
                return;
            }
            close();
        }
        if (source == null) {
            make();
            return;
        }
        List<MemberId> served = new ArrayList<>(waiting);
        waiting.clear();
        served.forEach(this::send);
    }

    private boolean usable() {
        boolean young = runtime.clock().nanoseconds() - madeAt < AGE_MAX.toNanos();
        boolean suitable = source.isPortable() || !isPortableNeeded();
        return young && suitable && !outdated && source.meta().index() >= writer.releasedIndex();
    }

    private boolean isPortableNeeded() {
        return waiting.stream().anyMatch(needPortable::contains);
    }

    private void make() {
        if (making) {
            return;
        }
        making = true;
        // Writing takes its time, in which the log must not be released beyond what will be in the snapshot.
        writer.holdFrom(writer.releasedIndex());
        MemberId first = waiting.get(0);
        Supplier<CompletionStage<SnapshotSource>> snapshot =
                isPortableNeeded() ? machine::snapshot : () -> machine.snapshotFor(first);
        boolean taken = machine.lane().offer(() -> snapshot.get().whenComplete(this::written));
        if (!taken) {
            onProtocolLane(FIRST_DELAY, () -> made(null, new IllegalStateException("the state machine is overloaded")));
        }
    }

    /** Any thread. */
    private void written(SnapshotSource written, Throwable failure) {
        if (!closeIfStopped(written)) {
            runtime.schedule(protocolLane, Duration.ZERO, () -> {
                if (!closeIfStopped(written)) {
                    made(written, failure);
                }
            });
        }
    }

    /** What was asked for before the end may be there after it, and nobody else knows of it. */
    private boolean closeIfStopped(SnapshotSource written) {
        if (stopped && written != null) {
            written.close();
        }
        return stopped;
    }

    private void made(SnapshotSource made, Throwable failure) {
        making = false;
        if (failure != null) {
            writer.holdFrom(Long.MAX_VALUE);
            LOG.warn("failed to write a snapshot for lagging members; will retry", failure);
            List<MemberId> disappointed = new ArrayList<>(waiting);
            waiting.clear();
            disappointed.forEach(this::tryLater);
            return;
        }
        source = made;
        outdated = false;
        madeAt = runtime.clock().nanoseconds();
        usedAt = madeAt;
        writer.holdFrom(made.meta().index());
        serve();
        watchUse();
    }

    private void send(MemberId follower) {
        users++;
        SnapshotTransfer sent = new SnapshotTransfer(source, rate, runtime.clock());
        progress.put(follower, sent::progress);
        SnapshotMeta meta = sent.meta();
        LOG.info("sending the snapshot at entry {}, {} bytes, to member {}", meta.index(), meta.bytes(), follower);
        sending.send(follower, sent).whenComplete((nothing, failure) -> {
            if (stopped) {
                sent.close();
            }
            onProtocolLane(Duration.ZERO, () -> sent(follower, sent, failure));
        });
    }

    private void sent(MemberId follower, SnapshotTransfer transfer, Throwable failure) {
        SnapshotMeta meta = transfer.meta();
        outdated |= transfer.isUnreadable();
        progress.remove(follower);
        users--;
        usedAt = runtime.clock().nanoseconds();
        if (failure == null) {
            failures.remove(follower);
            needPortable.remove(follower);
            refusedPortable.remove(follower);
            replaying.put(follower, Long.MAX_VALUE);
            busy.remove(follower);
            ended.ended(follower, meta.index());
        } else {
            LOG.info(
                    "member {} did not receive the snapshot at entry {}: {}",
                    follower,
                    meta.index(),
                    failure.getMessage());
            if (!transfer.isPortable()) {
                if (!refusedPortable.contains(follower)
                        || failures.getOrDefault(follower, 0) % FAILURES_PER_FALLBACK == 0) {
                    needPortable.add(follower);
                }
            } else if (isRefusal(failure) && needPortable.remove(follower)) {
                // The follower may have space for an image, but not for the rows.
                refusedPortable.add(follower);
                outdated = true;
            }
            tryLater(follower);
        }
        serve();
    }

    private static boolean isRefusal(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof PeerCallException call && call.outcome() == PeerCallException.Outcome.REFUSED;
    }

    /** Tells the core after a while; if the follower is still behind and can be reached, it asks again. */
    private void tryLater(MemberId follower) {
        progress.remove(follower);
        int failed = failures.merge(follower, 1, Integer::sum);
        Duration delay = FIRST_DELAY.multipliedBy(1L << Math.min(failed - 1, DOUBLINGS_MAX));
        onProtocolLane(delay, () -> {
            busy.remove(follower);
            ended.ended(follower, 0);
        });
    }

    private void watchUse() {
        SnapshotSource watched = source;
        onProtocolLane(UNUSED_MAX, () -> {
            if (source != watched) {
                return;
            }
            boolean unused = runtime.clock().nanoseconds() - usedAt >= UNUSED_MAX.toNanos();
            if (unused && users == 0 && waiting.isEmpty() && !isBacklogShrinking()) {
                close();
            } else {
                watchUse();
            }
        });
    }

    /** A long transfer leaves a long backlog. Releasing the log under a follower that is reducing it would cause another snapshot. */
    private boolean isBacklogShrinking() {
        replaying.replaceAll((follower, before) -> {
            long now = backlog.applyAsLong(follower);
            return now < before ? now : 0;
        });
        replaying.values().removeIf(entries -> entries <= 0);
        return !replaying.isEmpty();
    }

    private void closeIfUnused() {
        if (source != null && users == 0) {
            close();
        }
    }

    private void close() {
        source.close();
        source = null;
        replaying.clear();
        writer.holdFrom(Long.MAX_VALUE);
    }

    private void onProtocolLane(Duration delay, Runnable task) {
        runtime.schedule(protocolLane, delay, () -> {
            if (!stopped) {
                task.run();
            }
        });
    }
}
