package io.kvorum.examples.paxos;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.ReplicaLog;
import io.kvorum.replication.protocol.Replica;
import io.kvorum.spi.MemberId;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A candidate collects promises, and adopts the log that was accepted in the highest ballot. Unlike in Raft, its own may be behind. */
final class Phase1 {
    private static final Comparator<PaxosMessage.Promise> RECENCY =
            Comparator.comparingLong(PaxosMessage.Promise::lastTerm).thenComparingLong(PaxosMessage.Promise::lastIndex);

    private final Replica replica;
    private final ReplicaLog log;
    private final Quorums quorums;
    private final Set<MemberId> promised = new TreeSet<>();
    private PaxosMessage.Promise best;
    private long adopted;

    Phase1(Replica replica, Quorums quorums) {
        this.replica = replica;
        this.log = replica.log();
        this.quorums = quorums;
        adopted = log.commit();
        best = promise(replica, log.lastIndex());
        promised.add(replica.self());
    }

    /** An acceptor's response to {@code Prepare}. */
    static PaxosMessage.Promise promise(Replica acceptor, long after) {
        ReplicaLog log = acceptor.log();
        long last = log.lastIndex();
        // A candidate that is too far behind gets no entries. If it needs them, another member times out and wins.
        long previous = log.inMemory(after + 1) && log.termAt(after) >= 0 ? after : last;
        List<LogEntry> page = log.slice(previous + 1, last, acceptor.limits().appendBytesMax());
        return new PaxosMessage.Promise(acceptor.term(), last, log.lastTerm(), previous, log.termAt(previous), page);
    }

    void prepare() {
        for (MemberId member : quorums.members()) {
            if (!member.equals(replica.self())) {
                replica.outbox().promise(member, new PaxosMessage.Prepare(replica.term(), adopted));
            }
        }
    }

    void onPromise(MemberId from, PaxosMessage.Promise promise) {
        // The first quorum decides which log to adopt. Later promises only supply its further pages.
        int order = RECENCY.compare(promise, best);
        if (order == 0 || order > 0 && promised.size() < quorums.phase1()) {
            best = promise;
        }
        promised.add(from);
        if (promised.size() >= quorums.phase1() && best.previousIndex() == adopted && !hasAdoptedAll()) {
            log.merge(best.entries());
            adopted += best.entries().size();
            if (adopted < best.lastIndex()) {
                prepare();
            }
        }
    }

    private boolean hasAdoptedAll() {
        return log.lastIndex() == best.lastIndex() && log.lastTerm() == best.lastTerm();
    }

    boolean isComplete() {
        return promised.size() >= quorums.phase1() && hasAdoptedAll() && replica.isTermDurable();
    }
}
