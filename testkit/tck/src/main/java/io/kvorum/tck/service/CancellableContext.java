package io.kvorum.tck.service;

import io.kvorum.api.CancelActions;
import io.kvorum.api.RequestContext;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** The context of a client that has a token, and can go away. */
record CancellableContext(Optional<String> token, CancelActions actions) implements RequestContext {
    void cancel() {
        if (actions.cancel()) {
            actions.run();
        }
    }

    @Override
    public boolean cancelled() {
        return actions.isCancelled();
    }

    @Override
    public Registration onCancel(Runnable action) {
        return actions.add(action);
    }

    @Override
    public long deadlineNanos() {
        return NO_DEADLINE;
    }

    @Override
    public String peerAddress() {
        return "";
    }

    @Override
    public List<X509Certificate> certificateChain() {
        return List.of();
    }

    @Override
    public boolean requireLeader() {
        return false;
    }

    @Override
    public boolean gateway() {
        return false;
    }

    @Override
    public Executor homeExecutor() {
        return Runnable::run;
    }

    @Override
    public Optional<String> retryId() {
        return Optional.empty();
    }
}
