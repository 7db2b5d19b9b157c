package io.kvorum.transport.grpc.peer.reverse;

import io.grpc.ManagedChannel;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.transport.grpc.peer.handshake.Door;
import io.kvorum.transport.grpc.peer.handshake.GuardedCall;
import io.netty.channel.EventLoop;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** This member's reverse calls that wait for their streams, and the method that accepts those streams. Any thread. */
public final class ReverseCalls {
    private final Map<Key, ReverseCall<?, ?>> calls = new ConcurrentHashMap<>();
    private final AtomicLong lastId = new AtomicLong();

    private record Key(MemberId target, String id) {}

    /**
     * Returns a channel to a member, which costs nothing until it is used.
     *
     * @param carrier a message stream of that member, on which it has offered to accept reverse calls
     * @param loop runs the listeners of the calls
     */
    public ManagedChannel open(MemberId target, GuardedCall carrier, EventLoop loop) {
        return new ReverseChannel(this, target, carrier, loop);
    }

    /** The method of the peer port that leads here. */
    public ServerMethodDefinition<?, ?> behind(Door door) {
        return ServerMethodDefinition.create(ReverseMethod.DESCRIPTOR, door.forMembers(this::attach));
    }

    long add(MemberId target, ReverseCall<?, ?> call) {
        long id = lastId.incrementAndGet();
        calls.put(new Key(target, Long.toString(id)), call);
        return id;
    }

    void remove(MemberId target, long id) {
        calls.remove(new Key(target, Long.toString(id)));
    }

    private ServerCall.Listener<Bytes> attach(GuardedCall stream, Door.Visitor visitor) {
        ReverseCall<?, ?> call = calls.remove(new Key(
                visitor.id().orElseThrow(), String.valueOf(visitor.headers().get(ReverseMethod.CALL_ID))));
        if (call == null) {
            stream.abort("the call has ended");
            return new ServerCall.Listener<>() {};
        }
        return call.attach(stream);
    }
}
