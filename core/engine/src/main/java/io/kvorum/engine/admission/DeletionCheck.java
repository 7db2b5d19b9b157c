package io.kvorum.engine.admission;

import com.google.protobuf.MessageLite;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.engine.progress.OlderPeers;
import io.kvorum.engine.progress.StateMemory;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.access.Rights;
import io.kvorum.state.command.Command;
import io.kvorum.state.mvcc.index.OlderIndexMemory;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.key.KeyIntervals;
import io.kvorum.state.txn.RequestRights;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps deletions, revocations and expiries out of the log if one of the {@link OlderPeers} lacks the heap to apply them. Any thread. */
final class DeletionCheck {
    private static final Logger LOG = LoggerFactory.getLogger(DeletionCheck.class);

    /** A deletion may use the limit divided by this, however large the state is. */
    private static final int SMALL_DELETIONS = 16;

    private final OlderPeers peers;
    private final StateMemory memory;
    private final ReplicatedState state;
    private volatile long warnedLease;

    DeletionCheck(StateMemory memory) {
        this.peers = memory.olderPeers();
        this.memory = memory;
        this.state = memory.state();
    }

    /**
     * Whether a request may be proposed now; false while that depends on a report that is still awaited.
     *
     * @throws KvorumException if it must not be proposed
     */
    boolean mayPropose(Pending<?, ?> pending) {
        // Read first, because a report ends the wait only after it has been counted.
        boolean awaited = peers.isReportAwaited();
        Optional<StateMemory.Limit> older = peers.smallest();
        if (!awaited && older.isEmpty()) {
            return true;
        }
        if (pending.request() instanceof LeaseRevokeRequest revocation) {
            if (older.isPresent() && !fits(revocation.getID(), older.get().bytes())) {
                throw refusal(describeLease(older.get()));
            }
            return !awaited || fits(revocation.getID(), smallBytes());
        }
        List<DeleteRangeRequest> deletions = new ArrayList<>(0);
        addRangeDeletions(pending.request(), deletions);
        if (deletions.isEmpty()) {
            return true;
        }
        older.ifPresent(limit -> requireRoom(pending, deletions, limit));
        return !awaited || addUp(deletions, smallBytes()).fits();
    }

    /** Whether the leader may propose the expiry of a lease now. It tries again later, so the lease only lives longer. */
    boolean mayExpire(long lease) {
        boolean awaited = peers.isReportAwaited();
        Optional<StateMemory.Limit> tooSmall = peers.smallest().filter(limit -> !fits(lease, limit.bytes()));
        if (tooSmall.isPresent() && warnedLease != lease) {
            warnedLease = lease;
            LOG.warn("the expiry of lease {} is postponed: {}", Long.toHexString(lease), describeLease(tooSmall.get()));
        }
        return tooSmall.isEmpty() && (!awaited || fits(lease, smallBytes()));
    }

    private long smallBytes() {
        return memory.limit().bytes() / SMALL_DELETIONS;
    }

    private boolean fits(long lease, long bytesMax) {
        return state.leases().revocationBytes(lease) <= bytesMax;
    }

    private static void addRangeDeletions(MessageLite request, List<DeleteRangeRequest> deletions) {
        if (request instanceof DeleteRangeRequest deletion
                && !deletion.getRangeEnd().isEmpty()) {
            deletions.add(deletion);
        } else if (request instanceof TxnRequest txn) {
            for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
                for (RequestOp operation : branch) {
                    addRangeDeletions(
                            operation.hasRequestTxn() ? operation.getRequestTxn() : operation.getRequestDeleteRange(),
                            deletions);
                }
            }
        }
    }

    private void requireRoom(Pending<?, ?> pending, List<DeleteRangeRequest> deletions, StateMemory.Limit older) {
        // Deletions add history until the next compaction, so their allowance shrinks as the state exceeds its limit.
        long limit = older.bytes();
        OlderIndexMemory.Deletion total =
                addUp(deletions, Math.max(limit / SMALL_DELETIONS, limit - Math.max(0, memory.bytes() - limit)));
        if (!total.fits()) {
            // Only a caller with access to the keys may learn how many there are.
            Rights rights = state.users()
                    .published()
                    .rightsOf(Command.decode(pending.command()).caller());
            deletions.forEach(deletion -> RequestRights.require(deletion, rights));
            throw refusal("the deletion needs more memory than " + describe(older) + "; delete ranges of fewer than "
                    + Math.max(2, total.keys()) + " keys and compact in between, or upgrade or remove that member");
        }
    }

    private OlderIndexMemory.Deletion addUp(List<DeleteRangeRequest> deletions, long bytesMax) {
        OlderIndexMemory.Deletion total = new OlderIndexMemory(state.keys().memory()).deletion(bytesMax);
        KeyIntervals seen = new KeyIntervals();
        for (DeleteRangeRequest deletion : deletions) {
            seen.add(KeyInterval.of(deletion.getKey(), deletion.getRangeEnd())).forEach(total::add);
        }
        return total;
    }

    private static String describeLease(StateMemory.Limit older) {
        return "deleting the lease's keys needs more memory than " + describe(older)
                + "; delete some of those keys first, or upgrade or remove that member";
    }

    private static String describe(StateMemory.Limit older) {
        return "member " + older.member() + " allows, which runs an older release (--state-memory-bytes)";
    }

    private static KvorumException refusal(String text) {
        return KvorumException.withText(StatusCode.RESOURCE_EXHAUSTED, text, Retry.NEVER);
    }
}
