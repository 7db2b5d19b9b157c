package io.kvorum.journal;

import io.kvorum.journal.store.Journal;
import java.util.Optional;
import java.util.function.Function;

/**
 * One call to the journal, and the handler of its response.
 *
 * @param call the call to the journal; after a timeout, it is either retried unchanged or dropped
 * @param next handles the response, and returns the request that follows immediately, if any
 * @param campaign whether it is an election, which an older {@link Incarnation} must not start
 */
record JournalRequest<T>(Function<Journal, T> call, Function<T, Optional<JournalRequest<?>>> next, boolean campaign) {
    JournalRequest(Function<Journal, T> call, Function<T, Optional<JournalRequest<?>>> next) {
        this(call, next, false);
    }
}
