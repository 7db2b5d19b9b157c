package io.kvorum.benchmarks.interfaces;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.stub.ClientCalls;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.RawCalls;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;

/** RPCs over gRPC. */
record GrpcWire(Channel channel) implements Wire {
    @Override
    public boolean serves(Rpc<?, ?, ?> rpc) {
        return true;
    }

    @Override
    public Exchange encode(Rpc<?, ?, ?> rpc, Message request, String token) {
        byte[] bytes = request.toByteArray();
        MethodType type = rpc.method().isServerStreaming() ? MethodType.SERVER_STREAMING : MethodType.UNARY;
        MethodDescriptor<byte[], byte[]> method = RawCalls.method(rpc.fullName(), type, true);
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(Store.TIMEOUT_SECONDS, TimeUnit.SECONDS);
        Channel asUser =
                token.isEmpty() ? channel : ClientInterceptors.intercept(channel, BlockingClient.withToken(token));
        return isLast -> {
            try (Context.CancellableContext call = Context.current().withCancellation()) {
                call.run(() -> {
                    Iterator<byte[]> responses =
                            ClientCalls.blockingServerStreamingCall(asUser, method, options, bytes);
                    for (boolean ended = false; !ended && responses.hasNext(); ) {
                        byte[] response = responses.next();
                        ended = isLast.test(message -> message.mergeFrom(response));
                    }
                });
            }
        };
    }
}
