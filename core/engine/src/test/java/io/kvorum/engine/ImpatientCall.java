package io.kvorum.engine;

import io.kvorum.api.CancelActions;

/** A call that its client can give up. */
final class ImpatientCall extends PlainCall {
    private final CancelActions actions = new CancelActions();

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
