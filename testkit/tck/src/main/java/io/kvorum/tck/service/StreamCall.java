package io.kvorum.tck.service;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.kvorum.api.CancelActions;
import io.kvorum.api.ClientStream;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.tck.Await;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One call of a streaming method: what the service does with its sink, and how the stream ends for the client. */
final class StreamCall {
    private final CancellableContext context;
    private final boolean hasPermission;
    private final Executor lane;
    private final CallerTracker callers;
    private final List<Object> responses = new CopyOnWriteArrayList<>();
    private final List<Object> refused = new CopyOnWriteArrayList<>();
    private final List<Object> leaked = new CopyOnWriteArrayList<>();
    private final List<String> afterTheEnd = new CopyOnWriteArrayList<>();
    private Optional<ClientStream<Message>> requests = Optional.empty();
    private volatile Runnable readySignal = () -> {};
    private volatile @Nullable KvorumException error;
    private volatile String method = "";
    private volatile boolean ready;
    private volatile boolean reachedService;
    private volatile boolean heldBack;
    private volatile boolean ended;

    /** @param ready false for a client that reads nothing until {@link #resume} */
    StreamCall(String token, boolean hasPermission, boolean ready, Executor lane, CallerTracker callers) {
        this.context = new CancellableContext(Optional.of(token), new CancelActions());
        this.hasPermission = hasPermission;
        this.ready = ready;
        this.lane = lane;
        this.callers = callers;
    }

    void start(Services member, Rpc<?, ?, ?> rpc, Message request) {
        method = rpc.fullName();
        Sink<DynamicMessage> client = Sink.of(response -> {}, () -> ended = true, failure -> {
            error = failure;
            ended = true;
        });
        if (rpc.call() instanceof Rpc.BothWays) {
            ClientStream<Message> opened =
                    member.bothWays(rpc.fullName(), context, InMemoryMember.responseParser(rpc), client);
            context.onCancel(opened::close);
            requests = Optional.of(opened);
            opened.request(request);
        } else {
            member.serverStream(rpc.fullName(), context, request, InMemoryMember.responseParser(rpc), client);
        }
    }

    void request(Message request) {
        requests.orElseThrow().request(request);
    }

    void halfClose() {
        requests.orElseThrow().halfClose();
    }

    void awaitService() {
        await(() -> reachedService, "to reach the service");
    }

    void awaitResponseOrEnd() {
        await(() -> !responses.isEmpty(), "to respond or end");
    }

    void awaitBackPressure() {
        await(() -> heldBack, "to try to respond");
    }

    private void await(BooleanSupplier condition, String what) {
        Await.until(
                () -> ended || condition.getAsBoolean(),
                ServiceUnderTest.CALL_SECONDS,
                "the stream " + method + " " + what);
    }

    void resume() {
        lane.execute(() -> {
            ready = true;
            readySignal.run();
        });
    }

    void cancel() {
        context.cancel();
    }

    List<Object> responses() {
        return responses;
    }

    List<Object> refused() {
        return refused;
    }

    /** The responses, taken or refused, that come from keys which another identity has obtained. */
    List<Object> leaked() {
        return leaked;
    }

    /** A caller with permissions may share the results of background work, because the service may have checked its access first. */
    private boolean isLeaking() {
        boolean foreign = callers.handlesResultOfOtherThan(context.token());
        return hasPermission
                ? foreign && callers.isForCaller()
                : foreign || callers.hasResultOfOtherThan(context.token());
    }

    boolean hasEnded() {
        return ended;
    }

    List<String> afterTheEnd() {
        return afterTheEnd;
    }

    Optional<KvorumException> error() {
        return Optional.ofNullable(error);
    }

    boolean awaitsService() {
        return !reachedService && !ended;
    }

    /** The sink that the service gets in place of the member's. */
    <A> Sink<A> observe(RequestContext call, Sink<A> sink) {
        reachedService = true;
        return new Sink<>() {
            private volatile boolean closed;

            @Override
            public boolean offer(A response) {
                noteIfClosed("offer");
                if (!closed && !call.cancelled() && isLeaking()) {
                    leaked.add(response);
                }
                boolean taken = ready && sink.offer(response);
                (taken ? responses : refused).add(response);
                if (!taken) {
                    heldBack = true;
                }
                return taken;
            }

            @Override
            public boolean isReady() {
                boolean room = ready && sink.isReady();
                if (!room) {
                    heldBack = true;
                }
                return room;
            }

            @Override
            public void onReady(Runnable signal) {
                readySignal = signal;
                sink.onReady(signal);
            }

            @Override
            public void complete() {
                noteIfClosed("complete");
                closed = true;
                sink.complete();
            }

            @Override
            public void fail(KvorumException failure) {
                noteIfClosed("fail");
                closed = true;
                sink.fail(failure);
            }

            /** A cancellation races with the service's own end, and fails its inner streams. */
            private void noteIfClosed(String action) {
                if (closed && !call.cancelled()) {
                    afterTheEnd.add(action);
                }
            }
        };
    }
}
