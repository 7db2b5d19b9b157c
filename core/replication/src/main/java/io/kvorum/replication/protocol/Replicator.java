package io.kvorum.replication.protocol;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.LogFetch;
import io.kvorum.replication.log.ReplicaLog;
import io.kvorum.replication.log.TermRuns;
import io.kvorum.replication.message.ImplausibleMessageException;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.progress.Progress;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Sends a leader's entries to its followers, with flow control and retransmission: from memory, from the log on disk, or as a snapshot. The
 * protocol supplies the messages and the quorum rule. One instance serves one term.
 * Experimental until a third protocol, besides Raft and Paxos, uses it unchanged.
 */
@Experimental
public abstract class Replicator {
    protected final SortedMap<MemberId, Progress> followers = new TreeMap<>();
    private final Replica member;
    private long round;

    protected Replicator(Replica member) {
        this.member = member;
        addNewMembers();
    }

    /** The highest value that all members of some replication quorum have reached. */
    protected abstract long quorumValue(ToLongFunction<MemberId> value);

    /** Creates a heartbeat. Its receiver has acknowledged all entries up to {@code commit}. */
    protected abstract PeerMessage heartbeat(long commit, long round);

    /** Creates a {@link PeerMessage.WithEntries}. Without entries, it announces a commit or asks for the follower's position. */
    protected abstract PeerMessage entriesMessage(
            long previous, long previousTerm, long commit, List<LogEntry> entries);

    /** The commit index that a follower may learn. */
    protected long tellableCommit(MemberId follower) {
        return member.log().commit();
    }

    /** The last entry that a follower may receive. */
    protected long lastFor(MemberId follower) {
        return member.log().lastIndex();
    }

    protected final void addNewMembers() {
        for (Member other : member.membership().members()) {
            if (!other.id().equals(member.self()) && !followers.containsKey(other.id())) {
                Progress progress = new Progress(
                        member.log().lastIndex() + 1,
                        member.limits().inflightMessagesMax(),
                        member.limits().inflightBytesMax());
                // A new member has one election timeout to answer before it counts as gone.
                progress.noteActivity();
                followers.put(other.id(), progress);
            }
        }
    }

    /** The highest index that is durable on a quorum. */
    public long quorumMatch() {
        return quorumValue(id ->
                id.equals(member.self()) ? member.log().stored() : follower(id).match());
    }

    /** The highest round of heartbeats that a quorum has confirmed. */
    public long quorumRound() {
        return quorumValue(id -> id.equals(member.self()) ? round : follower(id).ackedRound());
    }

    /** Whether a quorum has responded since the previous call. */
    public boolean checkQuorumActive() {
        long active = quorumValue(id -> id.equals(member.self()) || follower(id).recentlyActive() ? 1 : 0);
        followers.values().forEach(Progress::forgetActivity);
        return active == 1;
    }

    private Progress follower(MemberId id) {
        return Objects.requireNonNull(followers.get(id));
    }

    /** Records that a follower has durably stored the log up to an index. Returns whether that is new. */
    public boolean accepted(MemberId from, long index) {
        Progress progress = followers.get(from);
        if (progress == null) {
            return false;
        }
        requireInLog(index);
        progress.noteActivity();
        if (progress.state() == Progress.State.SNAPSHOT && member.log().termAt(index) != TermRuns.UNKNOWN) {
            progress.endSnapshot(index);
        }
        return progress.accepted(index);
    }

    /** Records that a follower lacks the entry before those it was sent, and continues at {@code next}. */
    public void rejected(MemberId from, long previousIndex, long next) {
        Progress progress = followers.get(from);
        if (progress != null) {
            requireInLog(previousIndex);
            progress.noteActivity();
            progress.rejected(previousIndex, next);
        }
    }

    /** Records the response to a heartbeat. Returns false if the sender is not a follower. */
    public boolean heartbeatConfirmed(MemberId from, long confirmed) {
        Progress progress = followers.get(from);
        if (progress == null) {
            return false;
        }
        if (confirmed > round) {
            throw new ImplausibleMessageException(
                    "a response to heartbeat round " + confirmed + ", but the latest round is " + round);
        }
        progress.noteActivity();
        progress.noteRound(confirmed);
        probe(from, progress);
        return true;
    }

    private void requireInLog(long index) {
        if (index > member.log().lastIndex()) {
            throw new ImplausibleMessageException("a response about entry " + index + ", but the log ends at "
                    + member.log().lastIndex());
        }
    }

    /** Begins a round of heartbeats; its number. */
    public long beginRound() {
        round++;
        followers.forEach((id, progress) -> {
            long commit = Math.min(progress.match(), tellableCommit(id));
            progress.noteHeartbeat(round, commit);
            member.outbox().send(id, heartbeat(commit, round));
        });
        return round;
    }

    /** Sends everybody what he misses, as far as his window allows. */
    public void sendAll() {
        followers.forEach(this::sendMissing);
    }

    /** The first entry in memory that a follower may be sent next. Followers that are further behind are served from the disk. */
    long firstNeededInMemory() {
        long first = Long.MAX_VALUE;
        for (Progress progress : followers.values()) {
            if (member.log().inMemory(progress.next())) {
                first = Math.min(first, progress.next());
            }
        }
        return first;
    }

    long round() {
        return round;
    }

    private void sendMissing(MemberId follower, Progress progress) {
        while (!progress.paused() && misses(follower, progress)) {
            sendAppend(follower, progress);
            if (progress.state() == Progress.State.PROBE) {
                return;
            }
        }
        boolean commitIsNews =
                progress.state() == Progress.State.REPLICATE && progress.sentCommit() < tellableCommit(follower);
        if (commitIsNews && !progress.paused()) {
            sendAppend(follower, progress);
        }
    }

    /** Whether there is something to say, be it only a question where the logs agree. */
    private boolean misses(MemberId follower, Progress progress) {
        long last = lastFor(follower);
        return progress.next() <= last || progress.state() == Progress.State.PROBE && progress.match() < last;
    }

    /** Something may have been lost: a message that makes the follower say what it has. */
    private void probe(MemberId follower, Progress progress) {
        progress.allowProbe();
        if (progress.mayHaveLostEntries() && !sendsSnapshot(follower, progress)) {
            sendEntries(follower, progress, List.of());
        }
    }

    private void sendAppend(MemberId follower, Progress progress) {
        ReplicaLog log = member.log();
        if (sendsSnapshot(follower, progress)) {
            return;
        }
        if (progress.next() > lastFor(follower)) {
            sendEntries(follower, progress, List.of());
        } else if (log.inMemory(progress.next())) {
            sendEntries(
                    follower,
                    progress,
                    log.slice(
                            progress.next(), lastFor(follower), member.limits().appendBytesMax()));
        } else {
            progress.beginFetch();
            member.outbox()
                    .fetch(new LogFetch(
                            follower,
                            progress.next(),
                            Math.min(log.settled(), lastFor(follower)),
                            member.limits().appendBytesMax()));
        }
    }

    /** Whether the log was released so far that it is of no use to this follower any more: then a snapshot is. */
    private boolean sendsSnapshot(MemberId follower, Progress progress) {
        boolean released = member.log().termAt(progress.next() - 1) == TermRuns.UNKNOWN;
        if (released) {
            progress.beginSnapshot();
            member.outbox().wantSnapshot(follower);
        }
        return released;
    }

    /** Entries that were read from the durable log; those that are no longer in this log are left out. */
    void fetched(MemberId follower, List<LogEntry> entries) {
        Progress progress = followers.get(follower);
        if (progress == null) {
            return;
        }
        progress.endFetch();
        int valid = 0;
        while (valid < entries.size()
                && entries.get(valid).index() <= lastFor(follower)
                && entries.get(valid).index() == progress.next() + valid
                && member.log().termAt(entries.get(valid).index())
                        == entries.get(valid).term()) {
            valid++;
        }
        boolean previousKnown = member.log().termAt(progress.next() - 1) != TermRuns.UNKNOWN;
        if (valid > 0 && previousKnown && !progress.paused()) {
            sendEntries(follower, progress, entries.subList(0, valid));
        }
    }

    private void sendEntries(MemberId follower, Progress progress, List<LogEntry> entries) {
        long previous = progress.next() - 1;
        if (member.log().termAt(previous) == TermRuns.UNKNOWN) {
            throw new IllegalStateException(
                    "the log no longer contains entry " + previous + ", which member " + follower + " needs");
        }
        long commit = tellableCommit(follower);
        member.outbox().send(follower, entriesMessage(previous, member.log().termAt(previous), commit, entries));
        long size = 0;
        for (LogEntry entry : entries) {
            size += entry.bytes();
        }
        progress.noteSent(previous + entries.size(), size, commit);
    }
}
