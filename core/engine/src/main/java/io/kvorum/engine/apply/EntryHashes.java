package io.kvorum.engine.apply;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.engine.component.Component;
import io.kvorum.engine.read.ReadLanes;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.RowHash;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Hashes the replicated rows, except the key history, as they are after a requested entry. The state machine ends its
 * batch at that entry, so members hash the same state even if they batch entries differently. Apply lane; the hash is
 * computed on a read lane.
 *
 * <p>Bound: {@value #WAITING_MAX} requests for entries that are not applied yet; beyond that, the oldest request fails.
 */
public final class EntryHashes implements Component {
    static final int WAITING_MAX = 16;

    private final Lane lane;
    private final ReplicatedState state;
    private final ReadLanes readLanes;
    private final ArrayDeque<PendingHash> waiting = new ArrayDeque<>();

    private record PendingHash(long index, CompletableFuture<Integer> hash) {}

    EntryHashes(Lane lane, ReplicatedState state, ReadLanes readLanes) {
        this.lane = lane;
        this.state = state;
        this.readLanes = readLanes;
    }

    /**
     * Requests the hash after the entry at {@code index}. Any thread.
     *
     * @return completes when that entry is applied, which may never happen; fails with a {@link KvorumException}, whose status is
     *     {@link StatusCode#OUT_OF_RANGE} if later entries have already been applied
     */
    public CompletionStage<Integer> after(long index) {
        CompletableFuture<Integer> hash = new CompletableFuture<>();
        if (!lane.offer(() -> add(new PendingHash(index, hash)))) {
            hash.completeExceptionally(new KvorumException(ErrorCode.TOO_MANY_REQUESTS));
        }
        return hash;
    }

    private void add(PendingHash pending) {
        if (waiting.size() == WAITING_MAX) {
            waiting.poll().hash.completeExceptionally(new KvorumException(ErrorCode.TOO_MANY_REQUESTS));
        }
        waiting.add(pending);
        serveDueRequests();
    }

    /** How many of these entries to apply in one batch, so that it ends at the next entry whose hash was requested. */
    int untilLook(List<CommittedEntry> entries) {
        int count = entries.size();
        if (!waiting.isEmpty() && count > 1) {
            long before = entries.get(0).index() - 1;
            for (PendingHash pending : waiting) {
                long distance = pending.index - before;
                count = distance > 0 && distance < count ? (int) distance : count;
            }
        }
        return count;
    }

    @Override
    public void onApplied(List<RevisionChanges> changes) {
        if (!waiting.isEmpty()) {
            serveDueRequests();
        }
    }

    private void serveDueRequests() {
        long applied = state.publishedIndex();
        List<CompletableFuture<Integer>> due = new ArrayList<>();
        for (Iterator<PendingHash> each = waiting.iterator(); each.hasNext(); ) {
            PendingHash pending = each.next();
            if (pending.index == applied) {
                due.add(pending.hash);
            } else if (pending.index < applied) {
                pending.hash.completeExceptionally(KvorumException.withText(
                        StatusCode.OUT_OF_RANGE,
                        "this member has already applied entries after " + pending.index,
                        Retry.SAFE));
            }
            if (pending.index <= applied) {
                each.remove();
            }
        }
        if (!due.isEmpty()) {
            hash(due);
        }
    }

    private void hash(List<CompletableFuture<Integer>> due) {
        StorageSnapshot view = state.storage().snapshot();
        boolean accepted = readLanes.offer(() -> {
            try (view) {
                int hash = RowHash.ofComparedRows(view, state.parts());
                due.forEach(one -> one.complete(hash));
            }
        });
        if (!accepted) {
            view.close();
            due.forEach(one -> one.completeExceptionally(new KvorumException(ErrorCode.TOO_MANY_REQUESTS)));
        }
    }
}
