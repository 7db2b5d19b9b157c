package io.kvorum.tck.interceptor;

import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A call without a server, for testing an interceptor: it records the decision, and the test ends it. Thread-safe. */
public final class RecordedCall implements Call {
    private final String method;
    private final Kind kind;
    private final String user;
    private final @Nullable Object request;
    private final RequestContext context = RequestContext.background(Runnable::run);
    private final AtomicInteger decisions = new AtomicInteger();
    private final Deque<Consumer<Outcome>> listeners = new ArrayDeque<>();
    private @Nullable Outcome outcome;
    private volatile @Nullable KvorumException refusal;

    /**
     * Creates an undecided call.
     *
     * @param user empty for an anonymous caller
     * @param request null for the start of a bidirectional stream
     */
    public RecordedCall(String method, Kind kind, String user, @Nullable Object request) {
        this.method = method;
        this.kind = kind;
        this.user = user;
        this.request = request;
    }

    /** Passes this call to the interceptor. As in the server, a thrown {@link KvorumException} is a refusal. */
    public RecordedCall sendTo(Interceptor interceptor) {
        try {
            interceptor.intercept(this);
        } catch (KvorumException error) {
            refuse(error);
        }
        return this;
    }

    /** How often {@link #proceed} and {@link #refuse} have been called. */
    public int decisions() {
        return decisions.get();
    }

    /** Empty unless the call has been refused. */
    public Optional<KvorumException> refusal() {
        return Optional.ofNullable(refusal);
    }

    /** Runs the end listeners, unless the call has ended. Unlike the server, it passes on what they throw. */
    public void end(Outcome result) {
        List<Consumer<Outcome>> due;
        synchronized (this) {
            if (outcome != null) {
                return;
            }
            outcome = result;
            due = List.copyOf(listeners);
        }
        due.forEach(listener -> listener.accept(result));
    }

    @Override
    public void proceed() {
        decisions.incrementAndGet();
    }

    @Override
    public void refuse(KvorumException error) {
        refusal = error;
        end(Outcome.failure(error));
        decisions.incrementAndGet();
    }

    @Override
    public void onEnd(Consumer<Outcome> listener) {
        Outcome known;
        synchronized (this) {
            known = outcome;
            if (known == null) {
                listeners.push(listener);
                return;
            }
        }
        listener.accept(known);
    }

    @Override
    public String method() {
        return method;
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public RequestContext context() {
        return context;
    }

    @Override
    public String user() {
        return user;
    }

    @Override
    public <T> Optional<T> request(Class<T> type) {
        return Optional.ofNullable(request).filter(type::isInstance).map(type::cast);
    }

    @Override
    public String toString() {
        return kind + " " + method + (user.isEmpty() ? " without a user" : " by " + user);
    }
}
