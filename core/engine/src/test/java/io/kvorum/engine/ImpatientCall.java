package io.kvorum.engine;

import io.kvorum.api.CancelActions;
import java.util.Optional;

/** A call that its client can give up. */
final class ImpatientCall extends PlainCall {
    private final CancelActions actions = new CancelActions();
    private final Optional<String> token;

    ImpatientCall() {
        this(Optional.empty());
    }

    ImpatientCall(Optional<String> token) {
        this.token = token;
    }

    @Override
    public Optional<String> token() {
        return token;
    }

    void giveUp() {
        if (actions.cancel()) {
            actions.run();
        }
    }

    @Override
    public Registration onCancel(Runnable action) {
        return actions.add(action);
    }

    @Override
    public boolean cancelled() {
        return actions.isCancelled();
    }
}
