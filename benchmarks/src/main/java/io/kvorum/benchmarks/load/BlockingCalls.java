package io.kvorum.benchmarks.load;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.stub.ClientCalls;

/** Unary calls whose responses the caller examines. */
public final class BlockingCalls {
    private BlockingCalls() {}

    /**
     * Sends the request and waits for its response.
     *
     * @param method such as {@code KV/Range}
     * @throws io.grpc.StatusRuntimeException if the call fails
     */
    public static <T> T call(Channel channel, String method, CallOptions options, Message request, Parser<T> parser) {
        byte[] response = ClientCalls.blockingUnaryCall(
                channel, RawCalls.method(method, MethodType.UNARY, true), options, request.toByteArray());
        try {
            return parser.parseFrom(response);
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalStateException("the response to " + method + " is malformed", malformed);
        }
    }
}
