package io.kvorum.simulation.fuzz;

import io.kvorum.replication.outcome.ProposalOutcome;
import io.kvorum.replication.outcome.ReadState;
import io.kvorum.replication.outcome.Ready;
import io.kvorum.replication.outcome.RefusedForward;
import io.kvorum.replication.protocol.Protocol;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ProposalKind;
import java.util.HashMap;
import java.util.Map;

/** The proposals and reads of the clients of one process. */
final class Requests {
    private final MemberId member;
    private final Protocol protocol;
    private final SafetyChecks checks;
    private final Observer observer;
    private final Map<Long, Bytes> forwarded = new HashMap<>();

    /** By request ID, the index that each open read must cover. */
    private final Map<Long, Long> reads = new HashMap<>();

    private long lastCompletedRead;

    Requests(MemberId member, Protocol protocol, SafetyChecks checks, Observer observer) {
        this.member = member;
        this.protocol = protocol;
        this.checks = checks;
        this.observer = observer;
    }

    void propose(String text) {
        Bytes command = Bytes.utf8(text);
        checks.proposed(command, protocol.term());
        ProposalOutcome outcome = protocol.propose(command, ProposalKind.CLIENT);
        observer.note(member, () -> "proposes " + text + ": " + outcome);
        if (outcome instanceof ProposalOutcome.Forwarded forward) {
            forwarded.put(forward.sequence(), command);
        } else if (outcome instanceof ProposalOutcome.Refused refusal
                && !refusal.failure().outcomeUnknown()) {
            checks.refused(command);
        }
    }

    void read(long requestId) {
        reads.put(requestId, checks.lastCommand());
        observer.note(member, () -> "begins read " + requestId);
        protocol.readIndex(requestId);
    }

    /** The highest request ID of a read that has succeeded; 0 if none has. */
    long lastCompletedRead() {
        return lastCompletedRead;
    }

    /** Whether a read has neither succeeded nor failed yet. */
    boolean hasOpenReads() {
        return !reads.isEmpty();
    }

    void complete(Ready ready) {
        for (ReadState read : ready.reads()) {
            Long required = reads.remove(read.requestId());
            if (required != null) {
                observer.note(member, () -> "completes read " + read.requestId() + " at index " + read.index());
                SafetyChecks.read(member, read.index(), required);
                lastCompletedRead = Math.max(lastCompletedRead, read.requestId());
            }
        }
        ready.failedReads().forEach(reads::remove);
        for (RefusedForward refusal : ready.refused()) {
            for (int i = 0; i < refusal.count(); i++) {
                Bytes command = forwarded.remove(refusal.firstSequence() + i);
                if (command != null && !refusal.failure().outcomeUnknown()) {
                    observer.note(member, () -> "reports " + command + " as refused");
                    checks.refused(command);
                }
            }
        }
    }
}
