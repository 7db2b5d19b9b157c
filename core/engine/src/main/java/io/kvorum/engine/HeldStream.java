package io.kvorum.engine;

import com.google.protobuf.MessageLite;
import io.kvorum.api.ClientStream;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.stream.StreamBacklog;
import java.util.ArrayList;
import java.util.List;

/**
 * A client's stream that begins when it is known who the client is. What it says before is kept, up to {@value #BYTES_MAX}
 * bytes; more ends the stream.
 */
abstract class HeldStream<Q extends MessageLite> implements ClientStream<Q> {
    private static final int BYTES_MAX = 1 << 20;

    /** Estimated heap of a kept request, besides its serialized size. */
    private static final int REQUEST_BYTES = 256;

    private final Sink<?> sink;
    private final StreamBacklog backlog;
    private volatile Runnable demandSignal = () -> {};
    private volatile Runnable closeAction = () -> {};
    private volatile long requests;
    /** Set when all that was kept has been said. */
    private volatile ClientStream<Q> begun;

    /** The rest under this object's lock. */
    private final List<Q> said = new ArrayList<>();

    private long saidBytes;
    private boolean halfClosed;
    private boolean closed;

    HeldStream(RequestContext context, Sink<?> sink) {
        this.backlog = new StreamBacklog(context.memory());
        this.sink = sink;
    }

    /** Sets what {@link #close} does besides. Before the transport gets this stream. */
    final void onClose(Runnable action) {
        closeAction = action;
    }

    /** The number of requests received so far. Any thread. */
    final long requests() {
        return requests;
    }

    /** Goes on with the stream itself. Once. */
    final synchronized void begin(ClientStream<Q> stream) {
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
        demandSignal = signal;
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
    private synchronized ClientStream<Q> hold(Q request) {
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
