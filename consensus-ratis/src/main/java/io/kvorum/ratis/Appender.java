package io.kvorum.ratis;

import io.kvorum.spi.MemberId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates the leader's log to one follower, on its own thread. At most one request with entries is in flight; heartbeats are sent
 * concurrently. A follower that needs purged entries is sent a snapshot.
 */
final class Appender extends LogAppenderBase {
    private static final Logger LOG = LoggerFactory.getLogger(Appender.class);
    private static final int BATCH_BYTES = 1 << 20;
    private static final int BATCH_ENTRIES = 4_096;
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);
    private static final Duration LONG_RETRY_DELAY = Duration.ofSeconds(1);

    /** A request that is awaiting its response. */
    private record InFlight(
            AppendEntriesRequestProto request,
            long next,
            long atNanos,
            CompletableFuture<AppendEntriesReplyProto> reply) {}

    private final ReplicationContext replication;
    private final MemberId id;
    private Optional<InFlight> inFlight = Optional.empty();
    private Optional<CompletableFuture<Long>> snapshot = Optional.empty();
    private long sentCommit = -1;
    private long lastSentNanos;
    private long pausedUntilNanos;
    private volatile boolean heartbeatRequested;
    /** Replaces Ratis' own signal, which is lost if no thread is waiting when it is raised. */
    private final Semaphore wakeUp = new Semaphore(0);

    Appender(RaftServer.Division division, LeaderState leader, FollowerInfo follower, ReplicationContext replication) {
        super(division, leader, follower);
        this.replication = replication;
        this.id = Configuration.memberId(follower.getId());
        this.lastSentNanos =
                replication.clock().nanoseconds() - replication.heartbeat().toNanos();
        this.pausedUntilNanos = replication.clock().nanoseconds();
    }

    @Override
    public long getCallId() {
        return CallId.get();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return CallId.getComparator();
    }

    /** Sends a heartbeat now, without waiting for the heartbeat interval. Any thread. */
    @Override
    public void triggerHeartbeat() {
        heartbeatRequested = true;
        notifyLogAppender();
    }

    @Override
    public void run() throws InterruptedException, IOException {
        // Whether a follower needs a snapshot depends only on its log, not on whether it has ever received one
        getFollower().setAttemptedToInstallSnapshot();
        replication.appenders().add(this);
        try {
            while (isRunning()) {
                long now = replication.clock().nanoseconds();
                try {
                    step(now);
                } catch (RaftLogIOException | RuntimeException failure) {
                    // The log may have been purged while it was being read. Ratis would restart the appender without
                    // a pause.
                    if (isRunning()) {
                        LOG.warn("replication to member {} failed; retrying", id, failure);
                    }
                    pause(LONG_RETRY_DELAY);
                }
                long pause = Math.max(
                        1_000_000, lastSentNanos + replication.heartbeat().toNanos() - now);
                if (wakeUp.tryAcquire(Math.min(pause, waitNanos(now)), TimeUnit.NANOSECONDS)) {
                    wakeUp.drainPermits();
                }
                getLeaderState().checkHealth(getFollower());
            }
        } finally {
            replication.appenders().remove(this);
        }
    }

    @Override
    public void notifyLogAppender() {
        if (wakeUp.availablePermits() == 0) {
            wakeUp.release();
        }
    }

    private long waitNanos(long now) {
        return pausedUntilNanos > now ? pausedUntilNanos - now : Long.MAX_VALUE;
    }

    /** Does all work that is possible without blocking. */
    private void step(long now) throws RaftLogIOException {
        while (isRunning()) {
            if (inFlight.isPresent() && inFlight.get().reply().isDone()) {
                InFlight sent = inFlight.get();
                inFlight = Optional.empty();
                handleResponse(sent);
            }
            boolean due = heartbeatRequested
                    || now - lastSentNanos >= replication.heartbeat().toNanos();
            if (inFlight.isPresent() || snapshot.isPresent() || now < pausedUntilNanos) {
                if (due) {
                    keepAlive(now);
                }
                if (snapshot.isEmpty() || !snapshot.get().isDone()) {
                    return;
                }
                endSnapshot(snapshot.get());
            } else if (hasAppendEntries()
                    && isBehindLog()
                    && !replication.snapshots().reaches(id)) {
                // Do not take a snapshot for a member that is disconnected
                keepAlive(now);
                pause(LONG_RETRY_DELAY);
            } else if (hasAppendEntries() && isBehindLog()) {
                LOG.info("sending a snapshot to member {}: the entries it needs have been purged from the log", id);
                CompletableFuture<Long> sending = replication.snapshots().send(id);
                snapshot = Optional.of(sending);
                sending.whenComplete((index, failure) -> notifyLogAppender());
            } else if (hasAppendEntries() || due || hasNewCommit()) {
                send(now);
            } else {
                return;
            }
        }
    }

    private boolean isBehindLog() {
        long next = getFollower().getNextIndex();
        long start = getRaftLog().getStartIndex();
        return next < start || next > 0 && previous(next).isEmpty();
    }

    /** The term and index of the entry before {@code next}, from the log or the snapshot that precedes it; empty if neither has it. */
    private Optional<TermIndex> previous(long next) {
        TermIndex logged = next == 0 ? null : getRaftLog().getTermIndex(next - 1);
        if (logged != null) {
            return Optional.of(logged);
        }
        SnapshotInfo base = getServer().getStateMachine().getLatestSnapshot();
        return Optional.ofNullable(base)
                .map(SnapshotInfo::getTermIndex)
                .filter(at -> next > 0 && at.getIndex() == next - 1);
    }

    /** Whether the follower's log holds committed entries beyond the last commit index that was sent to it. */
    private boolean hasNewCommit() {
        return Math.min(getRaftLog().getLastCommittedIndex(), getFollower().getNextIndex() - 1) > sentCommit;
    }

    private void send(long now) throws RaftLogIOException {
        long next = getFollower().getNextIndex();
        List<LogEntryProto> entries = entries(next);
        AppendEntriesRequestProto request = request(entries, previous(next));
        inFlight = Optional.of(new InFlight(request, next, now, call(request, now)));
    }

    private List<LogEntryProto> entries(long next) throws RaftLogIOException {
        List<LogEntryProto> entries = new ArrayList<>();
        long bytes = 0;
        for (long index = next; index < getRaftLog().getNextIndex() && entries.size() < BATCH_ENTRIES; index++) {
            LogEntryProto entry = getRaftLog().get(index);
            if (entry == null) {
                break;
            }
            bytes += entry.getSerializedSize();
            if (!entries.isEmpty() && bytes > BATCH_BYTES) {
                break;
            }
            entries.add(entry);
        }
        return entries;
    }

    // Ratis expects null if there is no previous entry
    @SuppressWarnings("NullAway")
    private AppendEntriesRequestProto request(List<LogEntryProto> entries, Optional<TermIndex> previous) {
        return getLeaderState()
                .newAppendEntriesRequestProto(getFollower(), entries, previous.orElse(null), CallId.getAndIncrement());
    }

    private CompletableFuture<AppendEntriesReplyProto> call(AppendEntriesRequestProto request, long now) {
        heartbeatRequested = false;
        lastSentNanos = now;
        getFollower().updateLastRpcSendTime(request.getEntriesCount() == 0);
        CompletableFuture<AppendEntriesReplyProto> reply =
                ((PeerRpc) getServerRpc()).append(request, replication.timeout());
        reply.whenComplete((response, failure) -> notifyLogAppender());
        return reply;
    }

    /**
     * Sends a heartbeat while replication is busy or paused. It only asserts leadership: it does not check that the logs match, so it must
     * not advance the follower's commit index.
     */
    private void keepAlive(long now) {
        AppendEntriesRequestProto request = request(List.of(), Optional.empty()).toBuilder()
                .setLeaderCommit(-1)
                .build();
        call(request, now).whenComplete((response, failure) -> {
            if (failure == null) {
                recordResponse(request, response, now);
            }
        });
    }

    /** Handles the parts that all responses have in common. Any thread. */
    private void recordResponse(AppendEntriesRequestProto request, AppendEntriesReplyProto reply, long sentNanos) {
        getFollower().updateLastRpcResponseTime();
        if (reply.getResult() == AppendEntriesReplyProto.AppendResult.NOT_LEADER) {
            onFollowerTerm(reply.getTerm());
            return;
        }
        replication
                .followers()
                .onResponse(
                        id,
                        request.getLeaderTerm(),
                        sentNanos,
                        replication.clock().nanoseconds(),
                        Indexes.fromRatis(getFollower().getMatchIndex()));
        replication.confirmed().run();
    }

    private void handleResponse(InFlight sent) {
        if (sent.reply().isCompletedExceptionally()) {
            pause(RETRY_DELAY);
            return;
        }
        AppendEntriesReplyProto reply = sent.reply().join();
        AppendEntriesRequestProto request = sent.request();
        if (reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
            long next = sent.next() + request.getEntriesCount();
            sentCommit = Math.min(request.getLeaderCommit(), next - 1);
            getFollower().updateMatchIndex(next - 1);
            getFollower().updateNextIndex(next);
            getLeaderState().onFollowerCommitIndex(getFollower(), reply.getFollowerCommit());
            getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        } else if (reply.getResult() == AppendEntriesReplyProto.AppendResult.INCONSISTENCY) {
            long wanted = reply.getNextIndex();
            // Decrements the index if it would not change: the same request would get the same response
            getFollower().setNextIndex(Math.max(0, wanted == sent.next() ? wanted - 1 : wanted));
        }
        recordResponse(request, reply, sent.atNanos());
    }

    private void endSnapshot(CompletableFuture<Long> sending) {
        snapshot = Optional.empty();
        if (sending.isCompletedExceptionally()) {
            pause(LONG_RETRY_DELAY);
        } else {
            getFollower().setSnapshotIndex(Indexes.toRatis(sending.join()));
            getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        }
    }

    private void pause(Duration duration) {
        pausedUntilNanos = replication.clock().nanoseconds() + duration.toNanos();
    }
}
