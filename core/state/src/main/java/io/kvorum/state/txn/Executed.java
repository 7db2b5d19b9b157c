package io.kvorum.state.txn;

import io.kvorum.api.answer.Answer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.state.mvcc.key.RevisionChanges;

/**
 * What came of a write command.
 *
 * @param answer the answer; null if {@code failure} is there
 * @param failure why there is no answer; null otherwise. Nothing was written then
 * @param changes what was written; null for nothing
 */
public record Executed<A extends Answer<?>>(UnreadAnswer<A> answer, KvorumException failure, RevisionChanges changes) {
    static <A extends Answer<?>> Executed<A> refused(KvorumException failure) {
        return new Executed<>(null, failure, null);
    }
}
