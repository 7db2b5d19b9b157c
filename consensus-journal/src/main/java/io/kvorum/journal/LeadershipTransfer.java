package io.kvorum.journal;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusException;
import io.kvorum.spi.consensus.ProposalFailure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A leadership transfer in progress. At most one at a time. Any thread. */
final class LeadershipTransfer {
    /** @param given the epoch that the leader ended for this transfer; 0 until the handover starts */
    private record Transfer(MemberId to, long given, CompletableFuture<Void> result) {}

    private Optional<Transfer> current = Optional.empty();

    synchronized CompletionStage<Void> start(MemberId to) {
        if (current.isPresent()) {
            return CompletableFuture.failedFuture(
                    new ConsensusException(new ProposalFailure.Dropped("another leadership transfer is in progress")));
        }
        Transfer transfer = new Transfer(to, 0, new CompletableFuture<>());
        current = Optional.of(transfer);
        return transfer.result();
    }

    /** The member that the leader of {@code epoch} must hand over to. Returned only once per transfer. */
    synchronized Optional<Long> takeTarget(long epoch) {
        if (current.isEmpty() || current.get().given() != 0) {
            return Optional.empty();
        }
        Transfer transfer = current.get();
        current = Optional.of(new Transfer(transfer.to(), epoch, transfer.result()));
        return Optional.of(transfer.to().value());
    }

    /** Fails a transfer whose handover has not started, because this member is not the leader. */
    void refuse(Optional<MemberId> leader) {
        end(false, new ProposalFailure.NotLeader(leader));
    }

    /** Fails the transfer, whether or not its handover has started. */
    void abort(ProposalFailure failure) {
        end(false, failure);
        end(true, failure);
    }

    /**
     * Completes or fails the transfer when the leader changes.
     *
     * @param state the current view; the successor leads a new epoch, after the one in which it was named
     */
    void observe(LeaderState state) {
        Optional<Transfer> transfer = handedOverTransfer();
        if (transfer.isPresent() && state.epoch() > transfer.get().given() + 1) {
            boolean succeeded = state.leader().equals(Optional.of(transfer.get().to()));
            end(true, succeeded ? null : new ProposalFailure.Dropped("another member became the leader"));
        } else if (transfer.isPresent() && state.leader().isEmpty()) {
            end(true, new ProposalFailure.Dropped("the target member did not become the leader"));
        }
    }

    private synchronized Optional<Transfer> handedOverTransfer() {
        return current.filter(transfer -> transfer.given() != 0);
    }

    private void end(boolean handedOver, @Nullable ProposalFailure failure) {
        Optional<Transfer> ended;
        synchronized (this) {
            ended = current.filter(transfer -> transfer.given() != 0 == handedOver);
            if (ended.isPresent()) {
                current = Optional.empty();
            }
        }
        if (failure == null) {
            ended.ifPresent(transfer -> transfer.result().complete(null));
        } else {
            ended.ifPresent(transfer -> transfer.result().completeExceptionally(new ConsensusException(failure)));
        }
    }
}
