package io.kvorum.engine.apply;

import io.kvorum.api.Reply;
import io.kvorum.api.answer.Answer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.admission.Outcomes;
import io.kvorum.engine.admission.Pending;
import io.kvorum.engine.read.BoundedReads;
import io.kvorum.state.part.Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * What the callers of one batch of commands get, from its execution to its publication. An answer that shows more than a
 * few cached rows is read on a read lane, while later entries are applied. Apply lane.
 *
 * <p>Bound: that of {@link BoundedReads}. Who is refused there hears that the request timed out, as the command has taken
 * effect and only its answer is missing.
 */
final class Answers {
    private final BoundedReads reads;
    private final Outcomes ready = new Outcomes();
    private final List<Late<?>> late = new ArrayList<>();

    Answers(BoundedReads reads) {
        this.reads = reads;
    }

    /** Keeps the outcome of the command that was executed last until {@link #deliver()}. */
    <A> void add(Pending<?, A> pending, Outcome<A> outcome) {
        if (outcome instanceof Outcome.Unread<A> unread) {
            add(pending, unread);
            return;
        }
        note(pending, outcome);
        ready.add(pending);
    }

    /** Notes an outcome that has nothing to be read. */
    static <A> void note(Pending<?, A> pending, Outcome<A> outcome) {
        if (outcome instanceof Outcome.Refused<A> refused) {
            pending.refuse(refused.reason());
        } else if (outcome instanceof Outcome.Answered<A> answered) {
            pending.answer(answered.answer());
        }
    }

    private <A> void add(Pending<?, A> pending, Outcome.Unread<A> unread) {
        try {
            A answer = unread.fromCache();
            if (answer == null || !BoundedReads.hasMemory(pending.context(), (Answer<?>) answer)) {
                late.add(new Late<>(pending, unread.hold()));
                return;
            }
            pending.answer(answer);
        } catch (KvorumException tooLong) {
            // What is written must not depend on whether somebody can be told of it.
            pending.refuse(tooLong);
        }
        ready.add(pending);
    }

    /** Hands everything over: the batch has been published. */
    void deliver() {
        ready.deliver();
        late.forEach(one -> one.read(reads));
        late.clear();
    }

    /** An answer that is still to be read. */
    private record Late<A>(Pending<?, A> pending, Outcome.Held<A> answer) implements Reply<A> {
        void read(BoundedReads reads) {
            reads.run(pending.context(), this, answer::read);
        }

        @Override
        public void complete(A read) {
            answer.close();
            pending.answer(read);
            pending.finish();
        }

        @Override
        public void fail(KvorumException failure) {
            answer.close();
            pending.fail(failure.is(ErrorCode.TOO_MANY_REQUESTS) ? new KvorumException(ErrorCode.TIMEOUT) : failure);
        }
    }
}
