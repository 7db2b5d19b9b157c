package io.kvorum.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.StringValue;
import com.google.protobuf.WrappersProto;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.config.Config;
import io.kvorum.transport.http.exchange.HttpSettings;
import org.junit.jupiter.api.Test;

/** One row makes an RPC appear on every transport, measured like the others. */
class DeclaredRpcTest {
    private static final MethodDescriptor<StringValue, StringValue> ECHO =
            MethodDescriptor.<StringValue, StringValue>newBuilder()
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("trial.Echo/Say")
                    .setRequestMarshaller(ProtoUtils.marshaller(StringValue.getDefaultInstance()))
                    .setResponseMarshaller(ProtoUtils.marshaller(StringValue.getDefaultInstance()))
                    .build();

    /** A service that etcd does not have. */
    @FunctionalInterface
    private interface Echo {
        void say(RequestContext context, StringValue text, Reply<StringValue> reply);
    }

    private static Services services() throws DescriptorValidationException {
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setName("trial.proto")
                .setPackage("trial")
                .addDependency(WrappersProto.getDescriptor().getFullName());
        file.addServiceBuilder()
                .setName("Echo")
                .addMethodBuilder()
                .setName("Say")
                .setInputType(".google.protobuf.StringValue")
                .setOutputType(".google.protobuf.StringValue");
        FileDescriptor described =
                FileDescriptor.buildFrom(file.build(), new FileDescriptor[] {WrappersProto.getDescriptor()});
        RpcService<Echo> echo = new RpcService<>(described.findServiceByName("Echo"), Echo.class);
        return Services.builder()
                .add(Echo.class, (context, text, reply) -> reply.complete(text))
                .declare(echo.unary("Say", Need.NOTHING, StringValue.getDefaultInstance(), Echo::say, "trial/say"))
                .build();
    }

    @Test
    void itIsThereOnGrpcAndOnTheGateway() throws Exception {
        try (TestNode node = new TestNode(Config.defaults(HttpSettings.KEYS), "http", "grpc")) {
            Services services = services();
            node.transports.forEach(transport -> transport.serve(services));
            ManagedChannel channel = NettyChannelBuilder.forAddress(node.address())
                    .usePlaintext()
                    .build();
            StringValue answer =
                    ClientCalls.blockingUnaryCall(channel, ECHO, CallOptions.DEFAULT, StringValue.of("over gRPC"));
            channel.shutdownNow();

            assertThat(answer.getValue()).isEqualTo("over gRPC");
            assertThat(node.post("/v3/trial/say", "{\"value\":\"as JSON\"}").body())
                    .isEqualTo("\"as JSON\"");
            assertThat(node.metrics()
                            .count(
                                    "grpc_server_started_total",
                                    "grpc_service",
                                    "trial.Echo",
                                    "grpc_method",
                                    "Say",
                                    "grpc_type",
                                    "unary"))
                    .isEqualTo(2);
        }
    }
}
