package io.kvorum.state.txn;

import io.kvorum.api.answer.Answer;
import io.kvorum.spi.Bytes;
import io.kvorum.state.mvcc.HeldMoments;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.mvcc.row.RowMeter;
import io.kvorum.state.part.Outcome;
import java.util.BitSet;
import java.util.function.Function;

/**
 * The answer to a write command that was executed, before anybody has read what it shows. Only the member whose caller
 * waits does that.
 */
public final class UnreadAnswer<A extends Answer<?>> implements Outcome.Unread<A> {
    /** An answer that shows no more cached rows than this is made on the apply lane. */
    private static final int ROWS_ON_APPLY_LANE = 16;

    private final MvccStore store;
    private final long newRevision;
    private final int[] changesAfter;
    private final ChosenBranch branch;
    private final Function<WriteAnswers, A> form;

    /**
     * @param newRevision revision of the command's changes if it has any
     * @param changesAfter as of {@link WriteOperations#changesAfter()}
     * @param branch of a transaction; null for another command
     */
    UnreadAnswer(
            MvccStore store,
            long newRevision,
            int[] changesAfter,
            ChosenBranch branch,
            Function<WriteAnswers, A> form) {
        this.store = store;
        this.newRevision = newRevision;
        this.changesAfter = changesAfter;
        this.branch = branch;
        this.form = form;
    }

    /** For {@link TxnExecutor#recall}. */
    @Override
    public Bytes notes() {
        return new AnswerNotes(newRevision, changesAfter, branch == null ? new BitSet() : branch.choices()).encode();
    }

    @Override
    public A fromCache() {
        if (branch != null) {
            store.countRanges(branch.ranges());
        }
        return form.apply(new WriteAnswers(store.cachedMoments(newRevision, ROWS_ON_APPLY_LANE), changesAfter));
    }

    @Override
    public Outcome.Held<A> hold() {
        return new Held<>(this, store.holdMoments(newRevision));
    }

    private record Held<A extends Answer<?>>(UnreadAnswer<A> answer, HeldMoments moments) implements Outcome.Held<A> {
        @Override
        public A read(RowMeter meter) {
            return answer.form.apply(new WriteAnswers(moments.readBy(meter), answer.changesAfter));
        }

        @Override
        public void close() {
            moments.close();
        }
    }
}
