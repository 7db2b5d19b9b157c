package io.kvorum.journal;

import io.kvorum.spi.consensus.ConsensusException;
import io.kvorum.spi.consensus.ProposalFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Readers who wait to hear where the journal ends. Those who came before one exchange with it share its answer. */
final class PendingReads {
    private static final int WAITING_MAX = 16_384;

    private List<CompletableFuture<Long>> waiting = new ArrayList<>();
    private List<CompletableFuture<Long>> asked = new ArrayList<>();

    synchronized CompletionStage<Long> add() {
        if (waiting.size() >= WAITING_MAX) {
            return CompletableFuture.failedFuture(new ConsensusException(new ProposalFailure.Overloaded()));
        }
        CompletableFuture<Long> read = new CompletableFuture<>();
        waiting.add(read);
        return read;
    }

    synchronized boolean areWaiting() {
        return !waiting.isEmpty() || !asked.isEmpty();
    }

    /** An exchange begins: its answer is good for all who wait now. */
    synchronized void begin() {
        if (asked.isEmpty()) {
            asked = waiting;
            waiting = new ArrayList<>();
        } else {
            asked.addAll(waiting);
            waiting.clear();
        }
    }

    /** The answer to the exchange that was begun last. */
    void complete(long last) {
        take(false).forEach(read -> read.complete(last));
    }

    void fail(ProposalFailure failure) {
        take(true).forEach(read -> read.completeExceptionally(new ConsensusException(failure)));
    }

    private synchronized List<CompletableFuture<Long>> take(boolean all) {
        if (all) {
            begin();
        }
        List<CompletableFuture<Long>> taken = asked;
        asked = new ArrayList<>();
        return taken;
    }
}
