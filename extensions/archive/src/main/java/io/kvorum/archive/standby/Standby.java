package io.kvorum.archive.standby;

import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.ArchiveException;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusException;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.NodeRuntime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls an archive and delivers its entries. It never leads, so it never expires leases or compacts by itself. */
final class Standby implements Consensus {
    private static final Logger LOG = LoggerFactory.getLogger(Standby.class);
    private static final String REASON = "this server is a standby: it serves only serializable reads and watches";
    private static final ProposalFailure REFUSED = new ProposalFailure.Dropped(REASON);

    /**
     * A placeholder leader that represents the archive. Clients that require a leader would otherwise cancel their
     * watches.
     */
    private static final MemberId LEADER = new MemberId(-1);

    /** The standby looks for a newer base snapshot after this many polls that found nothing. */
    private static final int IDLE_POLLS = 10;

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final Archive archive;
    private final ConsensusContext context;
    private final NodeRuntime runtime;
    private final Lane lane;
    private final PollInterval interval;
    private volatile @Nullable BlockingMachine machine;
    private volatile boolean closed;
    private volatile boolean serving;
    private volatile List<String> troubles = List.of();
    private volatile long lastWriteMilliseconds;

    /** When the standby was last caught up with the archive. */
    private volatile long caughtUpMilliseconds;

    private int idlePolls;
    private long advancedNanoseconds;

    Standby(Archive archive, ConsensusContext context, Duration interval) {
        this.archive = archive;
        this.context = context;
        this.runtime = context.runtime();
        this.lane = runtime.lane("standby", 16, LaneKind.WAITING);
        this.interval = new PollInterval(interval);
        this.advancedNanoseconds = runtime.clock().nanoseconds();
        runtime.metrics()
                .gauge("kvorum_standby_lag_seconds", "How far the standby is behind the archive.", this::lagSeconds);
        runtime.metrics()
                .gauge(
                        "kvorum_standby_last_write_timestamp_seconds",
                        "Time of the last write that the standby has applied.",
                        () -> lastWriteMilliseconds / 1e3);
    }

    private double lagSeconds() {
        long known = Math.max(lastWriteMilliseconds, caughtUpMilliseconds);
        return Math.max(0, runtime.clock().wallMilliseconds() - known) / 1e3;
    }

    @Override
    public Optional<String> readOnlyReason() {
        return Optional.of(REASON);
    }

    @Override
    public void start(ReplicatedStateMachine started) {
        BlockingMachine blocking = new BlockingMachine(started, runtime);
        machine = blocking;
        Follower follower = new Follower(archive, blocking, context.volume(), context.directory(), runtime.clock());
        runtime.schedule(lane, Duration.ZERO, () -> poll(follower, blocking));
    }

    private void poll(Follower follower, BlockingMachine blocking) {
        try {
            Duration pause = catchUp(follower, blocking);
            // Serve only after the first catch-up attempt, so that clients do not see older state after a restart.
            if (!serving && blocking.applied().index() > 0) {
                blocking.announceLeader(LEADER);
                serving = true;
            }
            runtime.schedule(lane, pause, () -> poll(follower, blocking));
        } catch (CancellationException stopping) {
            LOG.debug("the standby has stopped");
        }
    }

    /** Returns the time until the next poll. */
    private Duration catchUp(Follower follower, BlockingMachine blocking) {
        try (follower) {
            long polled;
            boolean advanced;
            do {
                polled = runtime.clock().wallMilliseconds();
                idlePolls++;
                advanced = follower.advance(!serving || !troubles.isEmpty() || idlePolls % IDLE_POLLS == 0);
                if (advanced) {
                    idlePolls = 0;
                    advancedNanoseconds = runtime.clock().nanoseconds();
                    lastWriteMilliseconds = follower.position()
                            .map(ExportPosition::wallMilliseconds)
                            .orElse(0L);
                }
            } while (advanced && !closed);
            caughtUpMilliseconds = polled;
            if (!troubles.isEmpty()) {
                LOG.info("the standby is following the archive again");
                troubles = List.of();
            }
            return interval.after(Duration.ofNanos(runtime.clock().nanoseconds() - advancedNanoseconds));
        } catch (IOException failure) {
            report(failure, blocking);
        } catch (UncheckedIOException failure) {
            report(new IOException(failure.getMessage(), failure), blocking);
        }
        return RETRY_INTERVAL;
    }

    private void report(IOException failure, BlockingMachine blocking) {
        String text = "the standby cannot follow the archive: " + ArchiveException.describe(failure);
        if (closed) {
            return;
        }
        if (failure instanceof ArchiveException && blocking.applied().index() == 0) {
            runtime.halt(text, new ComponentException(text, failure));
        } else if (!troubles.contains(text)) {
            LOG.warn("{}", text);
        }
        troubles = List.of(text);
    }

    @Override
    public ConsensusStatus status() {
        BlockingMachine blocking = machine;
        long index = blocking == null ? 0 : blocking.applied().index();
        long term = blocking == null ? 0 : blocking.applied().term();
        Optional<MemberId> leader = serving ? Optional.of(LEADER) : Optional.empty();
        return new ConsensusStatus(ConsensusStatus.Role.LEARNER, leader, term, index, index, 0, List.of());
    }

    @Override
    public List<String> troubles() {
        return troubles;
    }

    @Override
    public void propose(Bytes command, ProposalKind kind, Consumer<ProposalFailure> onFailure) {
        onFailure.accept(REFUSED);
    }

    @Override
    public void changeMembership(MembershipChange change, Bytes changeContext, Consumer<ProposalFailure> onFailure) {
        onFailure.accept(REFUSED);
    }

    @Override
    public CompletionStage<Long> readIndex() {
        return CompletableFuture.failedFuture(new ConsensusException(REFUSED));
    }

    @Override
    public CompletionStage<Void> transferLeadership(MemberId to) {
        return CompletableFuture.failedFuture(new ConsensusException(REFUSED));
    }

    @Override
    public void close() {
        closed = true;
        BlockingMachine blocking = machine;
        if (blocking != null) {
            blocking.close();
        }
        archive.store().close();
    }
}
