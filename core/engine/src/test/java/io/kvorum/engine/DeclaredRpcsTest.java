package io.kvorum.engine;

import static io.kvorum.engine.UsersTest.refused;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.StringValue;
import com.google.protobuf.WrappersProto;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.api.rpc.Services;
import io.kvorum.engine.call.Routes;
import org.junit.jupiter.api.Test;

/** The row of an RPC that is none of etcd's says who may call it, and nobody else gets through. */
class DeclaredRpcsTest {
    private final UsersWorld world = new UsersWorld(1);

    /** A service that etcd does not have. */
    @FunctionalInterface
    private interface Echo {
        void say(RequestContext context, StringValue text, Reply<StringValue> reply);
    }

    @Test
    void whoLacksWhatTheRowWantsDoesNotReachTheService() throws Exception {
        world.addUser("user");
        assertThat(say(Need.ROOT, EngineWorld.CALLER)).isEqualTo("hello");
        world.enable();
        RequestContext user = world.as("user");

        assertThat(say(Need.NOTHING, EngineWorld.CALLER)).isEqualTo("hello");
        assertThat(say(Need.IDENTITY, user)).isEqualTo("hello");
        assertThat(say(Need.ROOT, world.as("root"))).isEqualTo("hello");
        refused(() -> say(Need.IDENTITY, EngineWorld.CALLER), ErrorCode.USER_EMPTY);
        refused(() -> say(Need.ROOT, user), ErrorCode.PERMISSION_DENIED);
        refused(() -> say(Need.NOTHING, UsersWorld.withToken("no.1")), ErrorCode.INVALID_AUTH_TOKEN);
    }

    private String say(Need need, RequestContext context) throws DescriptorValidationException {
        Services services = world.engines
                .node(1)
                .engine()
                .calls()
                .with(routes(need))
                .services()
                .build();
        EngineWorld.Call<StringValue, StringValue> call = services::call;
        return world.engines.call(call, StringValue.of("hello"), context).getValue();
    }

    private static Routes routes(Need need) throws DescriptorValidationException {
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
        Routes routes = new Routes();
        routes.bind(echo.unary("Say", need, StringValue.getDefaultInstance(), Echo::say, "trial/say"), (Echo)
                (context, text, reply) -> reply.complete(text));
        return routes;
    }
}
