package io.kvorum.server.interception;

import com.google.protobuf.ByteString;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A watch stream on which a refused create request cancels only that watcher, as a missing permission does (R168).
 *
 * <p>Clients match the responses to create requests by their order. The service therefore receives a create request that it always
 * refuses, and its response gets the interceptor's reason. That keeps the order, the header and the service's flow control.
 */
final class InterceptedWatch extends InterceptedStream<WatchRequest, WatchAnswer> {
    private static final WatchRequest EMPTY_RANGE = WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("b"))
                    .setRangeEnd(ByteString.copyFromUtf8("a")))
            .build();

    /** One element per pending create request, so the service's limit on pending requests bounds this queue. */
    private final Queue<Optional<KvorumException>> refusals;

    InterceptedWatch(InterceptorChain chain, String method, RequestContext context, Sink<WatchAnswer> client) {
        this(chain, method, context, new RefusalSink(client, new ConcurrentLinkedQueue<>()));
    }

    private InterceptedWatch(InterceptorChain chain, String method, RequestContext context, RefusalSink sink) {
        super(chain, method, context, sink);
        this.refusals = sink.refusals();
    }

    @Override
    void accepted(WatchRequest request) {
        if (request.hasCreateRequest()) {
            refusals.add(Optional.empty());
        }
        forward(request);
    }

    @Override
    void refused(WatchRequest request, KvorumException error) {
        if (request.hasCreateRequest()) {
            refusals.add(Optional.of(error));
            forward(EMPTY_RANGE);
        } else {
            super.refused(request, error);
        }
    }

    private record RefusalSink(Sink<WatchAnswer> client, Queue<Optional<KvorumException>> refusals)
            implements Sink<WatchAnswer> {
        @Override
        public boolean offer(WatchAnswer response) {
            if (!response.created()) {
                return client.offer(response);
            }
            boolean taken = client.offer(refusals.element()
                    .map(error -> WatchAnswer.refused(response.header(), error.quoted()))
                    .orElse(response));
            if (taken) {
                refusals.remove();
            }
            return taken;
        }

        @Override
        public boolean isReady() {
            return client.isReady();
        }

        @Override
        public void onReady(Runnable signal) {
            client.onReady(signal);
        }

        @Override
        public void complete() {
            client.complete();
        }

        @Override
        public void fail(KvorumException error) {
            client.fail(error);
        }
    }
}
