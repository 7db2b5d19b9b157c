package io.kvorum.transport.grpc.peer.reverse;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.kvorum.api.kvorumpb.ReverseRequest;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.transport.grpc.peer.handshake.GuardedCall;
import io.netty.channel.EventLoop;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Makes reverse calls to one member, over one of its connections. Shutting it down cancels the calls, and leaves that connection open. */
final class ReverseChannel extends ManagedChannel {
    private final ReverseCalls waiting;
    private final MemberId target;
    private final GuardedCall carrier;
    private final EventLoop loop;
    private final Map<ReverseCall<?, ?>, Long> ids = new ConcurrentHashMap<>();
    private volatile boolean closed;

    ReverseChannel(ReverseCalls waiting, MemberId target, GuardedCall carrier, EventLoop loop) {
        this.waiting = waiting;
        this.target = target;
        this.carrier = carrier;
        this.loop = loop;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        return new ReverseCall<>(this, method, options, loop);
    }

    /** Asks the other member for the call's stream; false if that is no longer possible. */
    boolean request(ReverseCall<?, ?> call, ReverseRequest.Builder request) {
        long id = waiting.add(target, call);
        ids.put(call, id);
        if (closed || !carrier.isOpen()) {
            return false;
        }
        carrier.send(Bytes.wrap(request.setId(id).build().toByteArray()));
        return true;
    }

    void remove(ReverseCall<?, ?> call) {
        Long id = ids.remove(call);
        if (id != null) {
            waiting.remove(target, id);
        }
    }

    @Override
    public String authority() {
        return "the connection that it opened";
    }

    @Override
    public ManagedChannel shutdownNow() {
        closed = true;
        ids.keySet().forEach(call -> call.cancel("the connection was closed", null));
        return this;
    }

    @Override
    public ManagedChannel shutdown() {
        return shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return closed;
    }

    @Override
    public boolean isTerminated() {
        return closed;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return closed;
    }
}
