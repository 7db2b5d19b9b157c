package io.kvorum.benchmarks.recording;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.kvorum.api.etcdserverpb.RangeStreamResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.benchmarks.load.RawCalls;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The gRPC methods of etcd, by the full names under which a recording stores them. */
public final class Methods {
    public static final String RANGE = "etcdserverpb.KV/Range";
    public static final String RANGE_STREAM = "etcdserverpb.KV/RangeStream";
    public static final String PUT = "etcdserverpb.KV/Put";
    public static final String TXN = "etcdserverpb.KV/Txn";
    public static final String COMPACT = "etcdserverpb.KV/Compact";
    public static final String WATCH = "etcdserverpb.Watch/Watch";
    public static final String LEASE_GRANT = "etcdserverpb.Lease/LeaseGrant";
    public static final String LEASE_REVOKE = "etcdserverpb.Lease/LeaseRevoke";
    public static final String LEASE_KEEP_ALIVE = "etcdserverpb.Lease/LeaseKeepAlive";
    public static final String LEASE_TIME_TO_LIVE = "etcdserverpb.Lease/LeaseTimeToLive";
    public static final String SNAPSHOT = "etcdserverpb.Maintenance/Snapshot";
    public static final String OBSERVE = "v3electionpb.Election/Observe";

    /** The prefix of the methods for users and roles. */
    public static final String AUTH = "etcdserverpb.Auth/";

    public static final String AUTHENTICATE = AUTH + "Authenticate";

    private static final Map<String, Rpc<?, ?, ?>> RPCS =
            EtcdRpcs.ALL.stream().collect(Collectors.toUnmodifiableMap(Rpc::fullName, rpc -> rpc));
    private static final Map<Class<?>, String> BY_REQUEST = EtcdRpcs.ALL.stream()
            .filter(rpc -> !rpc.method().isServerStreaming())
            .collect(Collectors.toUnmodifiableMap(rpc -> rpc.request().getClass(), Rpc::fullName));
    private static final Map<String, Message> RESPONSES = new ConcurrentHashMap<>();

    private Methods() {}

    /** Empty for a method that etcd does not have. */
    public static Optional<Descriptors.MethodDescriptor> find(String method) {
        return Optional.ofNullable(RPCS.get(method)).map(Rpc::method);
    }

    /** Returns the unary method that takes a request. */
    public static String of(Message request) {
        return Objects.requireNonNull(BY_REQUEST.get(request.getClass()));
    }

    /** Returns a method's name without its service. */
    public static String shortName(String method) {
        return method.substring(method.indexOf('/') + 1);
    }

    /** Describes any method, with bytes as its messages. */
    public static MethodDescriptor<byte[], byte[]> raw(String method) {
        MethodType type = find(method)
                .map(known -> known.isClientStreaming()
                        ? MethodType.BIDI_STREAMING
                        : known.isServerStreaming() ? MethodType.SERVER_STREAMING : MethodType.UNARY)
                .orElse(MethodType.UNKNOWN);
        return RawCalls.PUT.toBuilder().setFullMethodName(method).setType(type).build();
    }

    /** Parses a message. Throws {@link IllegalArgumentException} if it is malformed or the method is unknown. */
    public static Message request(String method, ByteString message) {
        return parse(rpc(method).request(), message);
    }

    /** Parses a message. Throws {@link IllegalArgumentException} if it is malformed or the method is unknown. */
    public static Message response(String method, ByteString message) {
        return parse(RESPONSES.computeIfAbsent(method, Methods::emptyResponse), message);
    }

    /** Returns the revision in a response's header, or 0 if it has none. */
    public static long revision(Message response) {
        if (response instanceof RangeStreamResponse part) {
            return revision(part.getRangeResponse());
        }
        FieldDescriptor header = response.getDescriptorForType().findFieldByName("header");
        return header == null ? 0 : ((ResponseHeader) response.getField(header)).getRevision();
    }

    private static Rpc<?, ?, ?> rpc(String method) {
        Rpc<?, ?, ?> rpc = RPCS.get(method);
        if (rpc == null) {
            throw new IllegalArgumentException("etcd has no method " + method);
        }
        return rpc;
    }

    private static Message emptyResponse(String method) {
        Descriptors.Descriptor type = rpc(method).method().getOutputType();
        try {
            Class<?> generated = Class.forName(type.getFile().getOptions().getJavaPackage() + "." + type.getName());
            return (Message) generated.getMethod("getDefaultInstance").invoke(null);
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError("no class for " + type.getFullName(), impossible);
        }
    }

    private static Message parse(Message type, ByteString message) {
        try {
            return type.getParserForType().parseFrom(message);
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalArgumentException(
                    "malformed " + type.getDescriptorForType().getName(), malformed);
        }
    }
}
