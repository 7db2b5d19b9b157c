package io.kvorum.engine;

import io.kvorum.api.RequestContext;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** A call with nothing special; a test says what is. */
public class PlainCall implements RequestContext {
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
    public Optional<String> token() {
        return Optional.empty();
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
    public boolean cancelled() {
        return false;
    }

    @Override
    public Registration onCancel(Runnable action) {
        return () -> {};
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
