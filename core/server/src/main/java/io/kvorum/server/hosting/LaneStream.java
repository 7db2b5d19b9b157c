package io.kvorum.server.hosting;

import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes a client's requests to a service's stream on its lane. It asks for the next request when the service has taken the last. */
final class LaneStream<Q extends Message> implements ClientStream<Q> {
    private final ServiceCall call;
    private final PendingRequests pending;

    /** The opening counts as a task. */
    private final AtomicInteger tasks = new AtomicInteger(1);

    private volatile Runnable demandSignal = () -> {};
    private volatile boolean serviceHasDemand;

    /** Confined to the lane; null before the opening and after the end. */
    private @Nullable ClientStream<Q> service;

    LaneStream(ServiceCall call, PendingRequests pending) {
        this.pending = pending;
        this.call = call;
    }

    /** On the lane, before any other task of this stream. */
    void open(Supplier<ClientStream<Q>> opener) {
        ClientStream<Q> opened = opener.get();
        service = opened;
        call.onCancel(() -> {
            service = null;
            opened.close();
        });
        opened.onDemand(() -> submit(stream -> {}));
        finishTask(opened);
    }

    @Override
    public void request(Q request) {
        int bytes = request.getSerializedSize();
        if (pending.reserve(bytes)) {
            call.execute(() -> pending.release(bytes));
            submit(stream -> stream.request(request));
        } else if (!call.cancelled()) {
            call.execute(() -> call.fail(pending.busy()));
            call.cancel();
        }
    }

    @Override
    public void halfClose() {
        submit(ClientStream::halfClose);
    }

    @Override
    public void close() {
        call.cancel();
    }

    private void submit(Consumer<ClientStream<Q>> task) {
        tasks.incrementAndGet();
        call.execute(() -> {
            ClientStream<Q> stream = service;
            if (stream != null) {
                task.accept(stream);
                finishTask(stream);
            }
        });
    }

    private void finishTask(ClientStream<Q> stream) {
        serviceHasDemand = stream.hasDemand();
        if (tasks.decrementAndGet() == 0 && serviceHasDemand) {
            demandSignal.run();
        }
    }

    @Override
    public boolean hasDemand() {
        return tasks.get() == 0 && serviceHasDemand;
    }

    @Override
    public void onDemand(Runnable signal) {
        demandSignal = signal;
    }
}
