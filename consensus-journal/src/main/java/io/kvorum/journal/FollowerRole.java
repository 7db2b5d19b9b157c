package io.kvorum.journal;

import io.kvorum.journal.store.Batch;
import io.kvorum.journal.store.Head;
import io.kvorum.journal.store.Journal;
import io.kvorum.replication.ApplyQueue;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.runtime.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The requests of a member that does not lead: it polls for new entries, and campaigns when there is no leader. Journal lane only. */
final class FollowerRole {
    private static final long READ_BYTES_MAX = 4 << 20;

    private final MemberId self;
    private final Incarnation incarnation;
    private final OwnRegistration registration;
    private final Clock clock;
    private final RandomGenerator random;
    private final Bootstrap bootstrap;
    private final long pollNanos;
    private final Leadership leadership;
    private final LeaderRole leaderRole;
    private final CommittedLog log;
    private final ApplyQueue delivery;
    private final SnapshotInstaller snapshots;
    private final PendingReads reads;
    private final Peers peers;
    /**
     * Entries up to this index survive a failover to a synchronous standby. Applying an entry acknowledges it, so a
     * batch beyond this index is applied only if another batch follows it, which proves that it is durable too.
     */
    private final AtomicLong durable = new AtomicLong();

    private volatile long announced;
    private boolean behind;
    private long nextPoll;

    FollowerRole(
            ConsensusContext context,
            JournalSettings settings,
            Incarnation incarnation,
            OwnRegistration registration,
            Leadership leadership,
            LeaderRole leaderRole,
            CommittedLog log,
            ApplyQueue delivery,
            SnapshotInstaller snapshots,
            PendingReads reads,
            Peers peers) {
        this.self = context.memberId();
        this.incarnation = incarnation;
        this.registration = registration;
        this.clock = context.runtime().clock();
        this.random = context.runtime().secureRandom();
        this.bootstrap = context.bootstrap();
        this.pollNanos = settings.beatInterval().toNanos();
        this.leadership = leadership;
        this.leaderRole = leaderRole;
        this.log = log;
        this.delivery = delivery;
        this.snapshots = snapshots;
        this.reads = reads;
        this.peers = peers;
    }

    /**
     * Handles another member's announcement of new entries. Any thread.
     *
     * @return whether it goes beyond the other announcements since the last poll
     */
    boolean onAppended(PeerMessage.Appended message) {
        if (message.durable()) {
            durable.accumulateAndGet(message.last(), Math::max);
        }
        boolean isNew = message.last() > announced;
        if (isNew) {
            announced = message.last();
        }
        return isNew;
    }

    /** Makes the next call of {@link #turn} poll the journal. */
    void pollSoon() {
        nextPoll = 0;
    }

    /** The next request, if one is due. */
    Optional<JournalRequest<?>> turn() {
        long now = clock.nanoseconds();
        leadership.transfer().refuse(leadership.state().leader());
        boolean hasEntries = announced > log.last() || behind && delivery.hasRoom();
        if (snapshots.isInstalling() || !hasEntries && !reads.areWaiting() && now < nextPoll) {
            return Optional.empty();
        }
        reads.begin();
        // Reset before the request: an entry that is announced meanwhile may not be in the response
        announced = 0;
        return Optional.of(new JournalRequest<>(Journal::head, head -> onHead(head, now)));
    }

    private Optional<JournalRequest<?>> onHead(Head head, long sent) {
        log.check(head);
        if (head.epoch() == leadership.state().epoch()) {
            return follow(head, sent);
        }
        // A failover could lose an unconfirmed election, and another member would then lead the same epoch
        return Optional.of(confirm(confirmed -> follow(confirmed, sent)));
    }

    /** Waits until everything that is visible in the journal is durable. */
    private JournalRequest<Head> confirm(Function<Head, Optional<JournalRequest<?>>> next) {
        return new JournalRequest<>(incarnation::durableHead, confirmed -> {
            log.check(confirmed);
            durable.accumulateAndGet(confirmed.last(), Math::max);
            return next.apply(confirmed);
        });
    }

    private Optional<JournalRequest<?>> follow(Head head, long sent) {
        nextPoll = sent + pollNanos;
        leadership.follow(head, sent);
        if (!registration.isJoining()
                && !leadership.isFree(head, sent)
                && leadership.probe().isPingDue(head, sent)) {
            peers.ping(new MemberId(head.leader()));
        }
        if (leadership.unreachableLeader().isPresent()) {
            // The journal could serve the read, but then the member would pass its readiness check while all writes
            // fail
            reads.fail(new ProposalFailure.NotLeader(Optional.empty()));
        } else if (!mustLead()) {
            reads.complete(head.last());
        }
        behind = head.last() > log.last();
        if (!behind) {
            return onCaughtUp(head, sent);
        }
        if (log.last() + 1 < head.first()) {
            snapshots.installNewest(log.last());
            return Optional.empty();
        }
        return delivery.hasRoom() ? Optional.of(read(head, sent)) : Optional.empty();
    }

    private JournalRequest<List<Batch>> read(Head head, long sent) {
        long from = log.last() + 1;
        // Taken before the read: a batch that is lost in a failover may be replaced by a durable one with the same
        // index
        long durableBefore = durable.get();
        return new JournalRequest<>(journal -> journal.read(from, READ_BYTES_MAX), batches -> {
            if (batches.isEmpty() || batches.get(0).first() > from) {
                return Optional.of(new JournalRequest<>(Journal::head, now -> onMissing(from, head, now)));
            }
            Batch newest = batches.get(batches.size() - 1);
            for (Batch batch : batches) {
                // A batch has a successor only after its append, or a later election, was confirmed
                if (batch.last() < newest.last() || batch.last() <= durableBefore) {
                    log.commit(batch, EntryCodec.decode(batch.content()));
                }
            }
            if (log.last() >= from) {
                return afterRead(head, sent);
            }
            // Unless the leader has announced the batch by now, its append may have timed out while waiting for a
            // standby
            return Optional.of(
                    newest.last() <= durable.get()
                            ? read(head, sent)
                            : confirm(confirmed -> Optional.of(read(head, sent))));
        });
    }

    private Optional<JournalRequest<?>> afterRead(Head head, long sent) {
        behind = head.last() > log.last();
        return behind ? Optional.empty() : onCaughtUp(head, sent);
    }

    /** Handles a missing entry: it was released or lost in a failover between two requests, or the journal is corrupt. */
    private Optional<JournalRequest<?>> onMissing(long from, Head before, Head now) {
        if (from >= now.first() && now.last() >= before.last() && now.lastToken() == before.lastToken()) {
            throw new IllegalArgumentException(
                    "entry " + from + " is missing, although the journal begins at " + now.first());
        }
        return onHead(now, clock.nanoseconds());
    }

    /** Called when this member has read every entry that {@code head} includes. */
    private Optional<JournalRequest<?>> onCaughtUp(Head head, long sent) {
        Optional<MemberId> leader = leadership.state().leader();
        log.failProposalsOfEarlierEpochs(leader);
        registration.onCaughtUp();
        leader.ifPresent(one -> peers.reportProgress(one, log.last()));
        return mayLead(head, sent) ? Optional.of(campaign(head, sent)) : Optional.empty();
    }

    /**
     * Whether this member is forcing a new single-member cluster, and has not yet appended that membership. A removed member must not force
     * a cluster: it stops when it applies its removal, and would leave a cluster in which every member is removed.
     */
    private boolean mustLead() {
        return bootstrap instanceof Bootstrap.ForceNew
                && !leaderRole.hasFounded()
                && !log.membership().removed().contains(self);
    }

    private boolean mayLead(Head head, long now) {
        boolean eligible = members().voters().contains(self) || registration.mayJoinAsLeader(head);
        return mustLead() || eligible && leadership.isFree(head, now);
    }

    private Membership members() {
        Membership members = log.membership();
        return members.members().isEmpty() && bootstrap instanceof Bootstrap.New founding
                ? founding.membership()
                : members;
    }

    private JournalRequest<Election> campaign(Head head, long sent) {
        long token = random.nextLong() | 1;
        return new JournalRequest<>(
                journal -> {
                    long own = journal.storesTokens() ? token : 0;
                    return new Election(own, journal.lead(head, self.value(), own));
                },
                election -> {
                    Head electedHead = election.head();
                    log.check(electedHead);
                    if (electedHead.epoch() == head.epoch() + 1
                            && electedHead.leader() == self.value()
                            && electedHead.token() == election.token()
                            && electedHead.last() == log.last()) {
                        leaderRole.begin(electedHead, sent, openingMembership());
                    } else {
                        pollSoon();
                    }
                    return Optional.empty();
                },
                true);
    }

    /** The token with which this process campaigned, and the head afterwards. */
    private record Election(long token, Head head) {}

    /** The new membership that the epoch begins with; empty if its first entry is blank. */
    private Optional<Membership> openingMembership() {
        if (mustLead()) {
            return Optional.of(PendingBatch.alone(log.membership(), self));
        }
        if (registration.isJoining()) {
            return Optional.of(PendingBatch.with(log.membership(), registration.member()));
        }
        return log.membership().members().isEmpty() && bootstrap instanceof Bootstrap.New founding
                ? Optional.of(founding.membership())
                : Optional.empty();
    }
}
