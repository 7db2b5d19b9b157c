package io.kvorum.journal;

import io.kvorum.journal.store.JournalUnavailableException;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.runtime.Lane;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Makes calls of a journal, each of which may take long. In simulation they take virtual time, in which all else goes on. */
interface JournalCaller {
    /** Blocks the lane meanwhile, which has nothing else to do. */
    JournalCaller BLOCKING = new JournalCaller() {
        @Override
        public <T> void call(
                Lane lane, Supplier<T> call, Consumer<T> onResponse, Consumer<RuntimeException> onFailure) {
            T answer;
            try {
                answer = call.get();
            } catch (JournalUnavailableException | ComponentException unavailable) {
                onFailure.accept(unavailable);
                return;
            }
            onResponse.accept(answer);
        }
    };

    /**
     * Makes a call and hands over what comes of it, on the same lane.
     *
     * @param lane that on which this is called
     * @param onFailure gets a {@link JournalUnavailableException}, or a {@link ComponentException} if the journal refuses the member
     */
    <T> void call(Lane lane, Supplier<T> call, Consumer<T> onResponse, Consumer<RuntimeException> onFailure);
}
