package io.kvorum.engine.call;

import io.kvorum.api.CallMemory;
import io.kvorum.api.CancelActions;
import io.kvorum.api.RequestContext;
import io.kvorum.engine.auth.KnownCaller;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The context of a call that the member can cancel too. Everything else is that of the wrapped context. */
public abstract class ForwardingContext implements RequestContext, KnownCaller.Carrier {
    protected final RequestContext wrapped;
    protected final CancelActions cancellation;

    protected ForwardingContext(RequestContext wrapped, CancelActions cancellation) {
        this.wrapped = wrapped;
        this.cancellation = cancellation;
    }

    /** Runs the cancel actions. Later calls have no effect. */
    public void cancel() {
        if (cancellation.cancel()) {
            cancellation.run();
        }
    }

    /** Whether a service makes this call, as one step of the call that it serves. */
    public boolean isNested() {
        return wrapped instanceof ForwardingContext outer && outer.isNested();
    }

    @Override
    public @Nullable KnownCaller knownCaller() {
        return KnownCaller.in(wrapped);
    }

    @Override
    public boolean cancelled() {
        return cancellation.isCancelled() || wrapped.cancelled();
    }

    @Override
    public Registration onCancel(Runnable action) {
        return cancellation.add(action);
    }

    @Override
    public long deadlineNanos() {
        return wrapped.deadlineNanos();
    }

    @Override
    public String peerAddress() {
        return wrapped.peerAddress();
    }

    @Override
    public List<X509Certificate> certificateChain() {
        return wrapped.certificateChain();
    }

    @Override
    public Optional<String> token() {
        return wrapped.token();
    }

    @Override
    public boolean requireLeader() {
        return wrapped.requireLeader();
    }

    @Override
    public boolean gateway() {
        return wrapped.gateway();
    }

    @Override
    public RequestContext detached() {
        return wrapped.detached();
    }

    @Override
    public Executor homeExecutor() {
        return wrapped.homeExecutor();
    }

    @Override
    public CallMemory memory() {
        return wrapped.memory();
    }

    @Override
    public Optional<String> userV2() {
        return wrapped.userV2();
    }

    @Override
    public Optional<String> passwordV2() {
        return wrapped.passwordV2();
    }

    @Override
    public Optional<String> retryId() {
        return wrapped.retryId();
    }

    @Override
    public Optional<String> metadata(String name) {
        return wrapped.metadata(name);
    }
}
