package io.kvorum.transport.netty;

import io.kvorum.api.ClientStream;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.client.Connection;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * A stream between a handler and a service. It accepts one response at a time, because only the handler knows its encoded size. The
 * service calls the {@link Sink} from any thread; everything else runs on the event loop.
 */
final class HandlerStream<Q, R> implements Connection.Requests<Q>, Sink<R> {
    private final HandlerConnection connection;
    private final ClientCall call;
    private final Consumer<R> onResponse;
    private final Queue<Q> requests = new ArrayDeque<>();
    private final AtomicBoolean ready = new AtomicBoolean(true);
    private volatile Runnable readySignal = () -> {};
    private ClientStream<Q> service;
    private boolean delivered;

    HandlerStream(HandlerConnection connection, ClientCall call, Consumer<R> onResponse) {
        this.connection = connection;
        this.call = call;
        this.onResponse = onResponse;
    }

    void open(BiFunction<RequestContext, Sink<R>, ClientStream<Q>> method) {
        service = method.apply(call, this);
        service.onDemand(() -> executeIfOpen(this::passRequests));
    }

    @Override
    public void send(Q request) {
        if (!isCancelled()) {
            requests.add(request);
            passRequests();
        }
    }

    private void passRequests() {
        while (!requests.isEmpty() && service.hasDemand()) {
            service.request(requests.remove());
        }
    }

    boolean awaitsDemand() {
        return !requests.isEmpty();
    }

    /** Called when the connection has room for more output. */
    void resume() {
        if (delivered) {
            delivered = false;
            ready.set(true);
            readySignal.run();
        }
    }

    @Override
    public void cancel() {
        if (!isCancelled()) {
            requests.clear();
            call.cancel();
            service.close();
        }
    }

    boolean isCancelled() {
        return call.cancelled();
    }

    @Override
    public boolean offer(R response) {
        if (isCancelled() || !ready.getAndSet(false)) {
            return false;
        }
        executeIfOpen(() -> {
            delivered = true;
            onResponse.accept(response);
        });
        return true;
    }

    @Override
    public boolean isReady() {
        return ready.get() && !isCancelled();
    }

    @Override
    public void onReady(Runnable signal) {
        readySignal = signal;
    }

    @Override
    public void complete() {
        executeIfOpen(connection::close);
    }

    @Override
    public void fail(KvorumException failure) {
        executeIfOpen(() -> connection.closeWith(failure));
    }

    private void executeIfOpen(Runnable event) {
        connection.execute(() -> {
            if (!isCancelled()) {
                event.run();
            }
        });
    }
}
