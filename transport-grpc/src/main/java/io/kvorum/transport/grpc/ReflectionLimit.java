package io.kvorum.transport.grpc;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.kvorum.transport.grpc.connection.Connections;
import java.util.concurrent.Semaphore;

/**
 * Limits the number of open reflection streams. grpc-java serves them outside the memory budget, and each can hold a flow-control window
 * of unread requests without a login.
 */
final class ReflectionLimit implements ServerInterceptor {
    static final int STREAMS_MAX = 16;

    private final Semaphore free = new Semaphore(STREAMS_MAX);
    private final Connections connections;

    ReflectionLimit(Connections connections) {
        this.connections = connections;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!free.tryAcquire()) {
            call.close(
                    Status.RESOURCE_EXHAUSTED.withDescription(
                            "this member already serves " + STREAMS_MAX + " reflection streams; retry later"),
                    new Metadata());
            return new ServerCall.Listener<>() {};
        }
        connections.current().beginLibraryCall();
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onComplete() {
                free.release();
                super.onComplete();
            }

            @Override
            public void onCancel() {
                free.release();
                super.onCancel();
            }
        };
    }
}
