package io.kvorum.engine.call;

import com.google.protobuf.MessageLite;
import io.kvorum.api.ClientStream;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.stream.StreamBacklog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a bidirectional stream. Until the stream has passed the filters, up to {@value #BYTES_MAX} bytes of them are kept; more
 * ends the stream.
 */
public class HeldStream<Q extends MessageLite> implements ClientStream<Q> {
    private static final int BYTES_MAX = 1 << 20;

    /** Estimated heap of a kept request, besides its serialized size. */
    private static final int REQUEST_BYTES = 256;

    private final Sink<?> sink;
    private final StreamBacklog backlog;
    private volatile Runnable demandSignal = () -> {};
    private volatile Runnable closeAction = () -> {};
    private volatile Executor signalExecutor = Runnable::run;
    private volatile long requests;
    /** Set when all that was kept has been said. */
    private volatile @Nullable ClientStream<Q> begun;

    /** The rest under this object's lock. */
    private final List<Q> said = new ArrayList<>();

    private long saidBytes;
    private boolean halfClosed;
    private boolean closed;

    HeldStream(RequestContext context, Sink<?> sink) {
        this.backlog = new StreamBacklog(context.memory());
        this.sink = sink;
    }

    /** Adds an action to {@link #close}. */
    public final synchronized void onClose(Runnable action) {
        Runnable earlier = closeAction;
        closeAction = () -> {
            earlier.run();
            action.run();
        };
    }

    /** Moves the client's demand signal to an executor. Before the client gets this stream. */
    public final void signalOn(Executor executor) {
        signalExecutor = executor;
    }

    /** The number of requests received so far. Any thread. */
    final long requests() {
        return requests;
    }

    /** Goes on with the stream itself. Once. */
    public final synchronized void begin(ClientStream<Q> stream) {
        stream.onDemand(() -> demandSignal.run());
        backlog.close();
        said.forEach(stream::request);
        said.clear();
        if (halfClosed) {
            stream.halfClose();
        }
        if (closed) {
            stream.close();
        }
        begun = stream;
        demandSignal.run();
    }

    @Override
    public final boolean hasDemand() {
        ClientStream<Q> stream = begun;
        return stream == null ? backlog.hasDemand() : stream.hasDemand();
    }

    @Override
    public final void onDemand(Runnable signal) {
        demandSignal = () -> signalExecutor.execute(signal);
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // a stream's requests arrive one at a time
    public final void request(Q request) {
        requests++;
        ClientStream<Q> stream = begun;
        if (stream == null) {
            stream = hold(request);
        }
        if (stream != null) {
            stream.request(request);
        }
    }

    /** Returns the stream if it has begun meanwhile. */
    private synchronized @Nullable ClientStream<Q> hold(Q request) {
        if (begun == null && !closed) {
            saidBytes += request.getSerializedSize();
            if (saidBytes > BYTES_MAX || !backlog.add(REQUEST_BYTES + request.getSerializedSize())) {
                closed = true;
                backlog.close();
                said.clear();
                sink.fail(new KvorumException(ErrorCode.TOO_MANY_REQUESTS));
            } else {
                said.add(request);
            }
        }
        return begun;
    }

    @Override
    public final synchronized void halfClose() {
        halfClosed = true;
        if (begun != null) {
            begun.halfClose();
        }
    }

    @Override
    public final synchronized void close() {
        closeAction.run();
        closed = true;
        backlog.close();
        said.clear();
        if (begun != null) {
            begun.close();
        }
    }
}
