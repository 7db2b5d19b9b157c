package io.kvorum.engine;

import io.kvorum.api.CancelActions;
import java.util.Optional;
import java.util.concurrent.Executor;

/** A call that its client can give up. */
final class ImpatientCall extends PlainCall {
    private final CancelActions actions = new CancelActions();
    private final Optional<String> token;
    private Executor home = Runnable::run;

    ImpatientCall() {
        this(Optional.empty());
    }

    ImpatientCall(Optional<String> token) {
        this.token = token;
    }

    ImpatientCall(Executor home) {
        this();
        this.home = home;
    }

    @Override
    public Executor homeExecutor() {
        return home;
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
