package io.kvorum.replication.protocol;

import io.kvorum.replication.log.HardState;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.RecoveredState;
import io.kvorum.replication.log.ReplicaLog;
import io.kvorum.replication.membership.MembershipRecord;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.outcome.Outbox;
import io.kvorum.replication.outcome.RefusedForward;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.MemberCondition;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotMeta;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The state of one member in any protocol. The driver persists the term, the vote, the {@linkplain #setDurableValue durable value} and
 * the log as they change, and sends the outbox's promises only after that.
 * Experimental until a third protocol, besides Raft and Paxos, uses it unchanged.
 */
@Experimental
public class Replica {
    /** The size limit of the durable value, which is written with every batch of entries. */
    public static final int DURABLE_VALUE_BYTES_MAX = 1024;

    private final Limits limits;
    private final RandomGenerator random;
    private final MemberId self;
    private final long incarnation;
    private final ReplicaLog log;
    private final Outbox outbox = new Outbox();
    private Membership membership;
    private long membershipIndex;
    private long term;
    private Optional<MemberId> vote;
    private Bytes durableValue;
    private Optional<MemberId> leader = Optional.empty();
    private Optional<MemberId> leaderBefore = Optional.empty();
    private long forwardSequence;
    private boolean logLacksSpace;
    private MemberCondition condition = MemberCondition.UNKNOWN;
    private Optional<Installation> installation = Optional.empty();

    public Replica(Startup startup) {
        RecoveredState recovered = startup.recovered();
        this.limits = startup.limits();
        this.random = startup.random();
        this.self = startup.self();
        this.incarnation = startup.incarnation();
        this.log = new ReplicaLog(recovered);
        this.term = recovered.hardState().term();
        this.vote = recovered.hardState().vote();
        this.durableValue = recovered.hardState().value();
        this.membership = recovered.membership();
        this.membershipIndex = recovered.appliedIndex();
    }

    public Limits limits() {
        return limits;
    }

    public MemberId self() {
        return self;
    }

    public ReplicaLog log() {
        return log;
    }

    public Outbox outbox() {
        return outbox;
    }

    public Membership membership() {
        return membership;
    }

    public long term() {
        return term;
    }

    public Optional<MemberId> vote() {
        return vote;
    }

    public Optional<MemberId> leader() {
        return leader;
    }

    /** A new, higher term: nobody has this member's vote in it yet. */
    public void enterTerm(long higher) {
        if (higher <= term) {
            throw new IllegalStateException("term " + higher + " is not above " + term);
        }
        term = higher;
        vote = Optional.empty();
        setLeader(Optional.empty());
    }

    public void voteFor(MemberId candidate) {
        if (vote.isPresent() && !vote.get().equals(candidate)) {
            throw new IllegalStateException(
                    "a second vote in term " + term + ": " + vote.get() + ", then " + candidate);
        }
        vote = Optional.of(candidate);
    }

    /** The value that was last set, or recovered at startup; empty at first. */
    public Bytes durableValue() {
        return durableValue;
    }

    /**
     * Sets a value that survives restarts, term changes and snapshots, and is not replicated. Like a vote, it is synced before later
     * promises are sent. A crash can keep the value and lose entries that were appended before it but not synced. So set a value that
     * describes entries only when {@code log().stored()} covers them.
     *
     * @throws IllegalArgumentException if it is longer than {@link #DURABLE_VALUE_BYTES_MAX}
     */
    public void setDurableValue(Bytes value) {
        if (value.length() > DURABLE_VALUE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the durable value has " + value.length() + " bytes, but the limit is " + DURABLE_VALUE_BYTES_MAX);
        }
        durableValue = value;
    }

    public void setLeader(Optional<MemberId> newLeader) {
        if (leader.isPresent() && !leader.equals(newLeader)) {
            leaderBefore = leader;
        }
        leader = newLeader;
    }

    /** The entry or snapshot that the membership is of. */
    public long membershipIndex() {
        return membershipIndex;
    }

    /** Commands of this member were not taken by the leader they were sent to. That stays true when another one leads. */
    public void onRefusal(MemberId from, PeerMessage.ProposalsRefused refusal) {
        boolean wasAsked = leader.map(from::equals).orElse(true) || leaderBefore.equals(Optional.of(from));
        if (wasAsked && refusal.incarnation() == incarnation) {
            outbox.refuseForward(new RefusedForward(
                    refusal.firstSequence(), refusal.count(), refusal.reason().toFailure()));
        }
    }

    public boolean logLacksSpace() {
        return logLacksSpace;
    }

    /** Whether the log has completed no sync for an election timeout. */
    public final boolean isLogStalled() {
        return condition.logStalled();
    }

    /** The other voters that should lead after this member, best first; all of them if none is known to be able. */
    public final List<MemberId> preferredSuccessors() {
        List<MemberId> others =
                membership.voters().stream().filter(id -> !id.equals(self)).toList();
        List<MemberId> able =
                condition.successors().stream().filter(others::contains).toList();
        return able.isEmpty() ? others : able;
    }

    /** Whether an entry of this term is committed: before that the commit index may be behind the truth. */
    public boolean hasCommittedInTerm() {
        return log.termAt(log.commit()) == term;
    }

    /** Whether a snapshot has something that this member cannot get from its own log. */
    public boolean needs(SnapshotMeta meta) {
        return installation.isEmpty() && meta.index() > log.commit() && log.termAt(meta.index()) != meta.term();
    }

    long incarnation() {
        return incarnation;
    }

    HardState hardState() {
        return new HardState(term, vote, log.commit(), durableValue);
    }

    /** Lets committed membership entries take effect; whether there was one. */
    boolean takeCommittedMemberships() {
        boolean changed = false;
        for (LogEntry entry = log.pollCommittedMembership(); entry != null; entry = log.pollCommittedMembership()) {
            setMembership(MembershipRecord.decode(entry.payload()).membership(), entry.index());
            changed = true;
        }
        return changed;
    }

    /** Numbers for {@code count} forwarded commands; the first is returned. */
    long takeForwardSequences(int count) {
        long first = forwardSequence + 1;
        forwardSequence += count;
        return first;
    }

    /** The snapshot that is being taken over. */
    Optional<Installation> installation() {
        return installation;
    }

    void setInstallation(Optional<Installation> newInstallation) {
        installation = newInstallation;
    }

    void setCondition(MemberCondition newCondition) {
        condition = newCondition;
    }

    void setLogLacksSpace(boolean lacks) {
        logLacksSpace = lacks;
    }

    /** A random number of ticks from one election timeout up to, but excluding, two. */
    public int randomElectionTicks() {
        return limits.electionTicks() + random.nextInt(limits.electionTicks());
    }

    /** Whether a crash can no longer take the current term back. */
    public boolean isTermDurable() {
        return log.pipeline().durableHardState().term() == term;
    }

    /** Whether requests can go to a leader. */
    public boolean isLed() {
        return leader.isPresent();
    }

    /** Whether this is the only member, learners included. */
    public boolean isAlone() {
        List<Member> members = membership.members();
        return members.size() == 1
                && members.get(0).id().equals(self)
                && !members.get(0).learner();
    }

    /** Whether a snapshot is being installed. The member must neither append nor campaign meanwhile. */
    public boolean isInstalling() {
        return installation.isPresent();
    }

    /**
     * Whether a follower must drop a message, because it installs a snapshot or holds too many unapplied entries. The limit applies only while
     * some of them are committed: a new leader commits old entries by sending one of its own.
     */
    public boolean isTooBusyFor(PeerMessage.WithEntries batch) {
        return isInstalling()
                || !batch.entries().isEmpty()
                        && log.handed() < log.commit()
                        && log.pendingBytes() > 2 * limits.pendingBytesMax();
    }

    /** Appends an entry of the current term, and returns its index. */
    public long append(LogEntry.Kind kind, Bytes payload) {
        long index = log.lastIndex() + 1;
        log.append(new LogEntry(index, term, kind, payload));
        return index;
    }

    /** The first entry that is withheld from the state machine although it may be committed. */
    protected long heldIndex() {
        return Long.MAX_VALUE;
    }

    protected void setMembership(Membership newMembership, long index) {
        membership = newMembership;
        membershipIndex = index;
    }
}
