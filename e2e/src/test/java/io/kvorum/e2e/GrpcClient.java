package io.kvorum.e2e;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.kvorum.api.etcdserverpb.AuthGrpc;
import io.kvorum.api.etcdserverpb.ClusterGrpc;
import io.kvorum.api.etcdserverpb.KVGrpc;
import io.kvorum.api.etcdserverpb.LeaseGrpc;
import io.kvorum.api.etcdserverpb.MaintenanceGrpc;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.WatchGrpc;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** A client with the bare stubs: it hides nothing of what the server says. */
public final class GrpcClient implements AutoCloseable {
    private static final int LARGEST_MESSAGE = 128 << 20;
    private static final long CALL_LIMIT_SECONDS = 30;

    private final ManagedChannel channel;
    private final long callSeconds;

    public GrpcClient(String endpoint) {
        this(endpoint, CALL_LIMIT_SECONDS);
    }

    public GrpcClient(String endpoint, long callSeconds) {
        this.callSeconds = callSeconds;
        channel = NettyChannelBuilder.forTarget(endpoint.replace("http://", ""))
                .usePlaintext()
                .maxInboundMessageSize(LARGEST_MESSAGE)
                .build();
    }

    public static ByteString bytes(String text) {
        return ByteString.copyFrom(text, StandardCharsets.UTF_8);
    }

    /** After a failed connection attempt, makes the next call connect again instead of failing until the backoff expires. */
    public void skipBackoff() {
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.enterIdle();
        }
    }

    public Channel channel() {
        return channel;
    }

    public KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(callSeconds, TimeUnit.SECONDS);
    }

    public KVGrpc.KVFutureStub kvLater() {
        return KVGrpc.newFutureStub(channel).withDeadlineAfter(callSeconds, TimeUnit.SECONDS);
    }

    public LeaseGrpc.LeaseBlockingStub lease() {
        return LeaseGrpc.newBlockingStub(channel).withDeadlineAfter(callSeconds, TimeUnit.SECONDS);
    }

    public LeaseGrpc.LeaseStub leaseStreams() {
        return LeaseGrpc.newStub(channel);
    }

    public WatchStream watch() {
        return new WatchStream(WatchGrpc.newStub(channel));
    }

    public ClusterGrpc.ClusterBlockingStub cluster() {
        return ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(callSeconds, TimeUnit.SECONDS);
    }

    public MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
        return MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(callSeconds, TimeUnit.SECONDS);
    }

    public AuthGrpc.AuthBlockingStub auth() {
        return AuthGrpc.newBlockingStub(channel).withDeadlineAfter(callSeconds, TimeUnit.SECONDS);
    }

    /** Puts; gives the revision. */
    public long put(String key, String value) {
        return kv().put(PutRequest.newBuilder()
                        .setKey(bytes(key))
                        .setValue(bytes(value))
                        .build())
                .getHeader()
                .getRevision();
    }

    public RangeResponse get(String key) {
        return kv().range(RangeRequest.newBuilder().setKey(bytes(key)).build());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
