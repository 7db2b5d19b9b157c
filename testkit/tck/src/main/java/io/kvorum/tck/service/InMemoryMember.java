package io.kvorum.tck.service;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.tck.Await;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * An embedded member with one more plug-in. The server is found by reflection, because its own tests depend on this module, and because
 * the other contracts must work without it.
 */
final class InMemoryMember implements AutoCloseable {
    private static final String SERVER = "io.kvorum.server.Kvorum";
    private static final String PASSWORD = "secret";
    private static final RequestContext ANONYMOUS = RequestContext.background(Runnable::run);

    private final Object server;
    private final Services services;
    private final Map<String, String> tokens = new HashMap<>();

    InMemoryMember(KvorumPlugin plugin, Map<String, String> settings) {
        Object builder = invoke(serverClass(), "embedded");
        invoke(builder, "inMemory");
        invoke(builder, "port", 0);
        invoke(builder, "plugin", plugin);
        invoke(builder, "setting", "bcrypt-cost", "4");
        settings.forEach((name, value) -> invoke(builder, "setting", name, value));
        server = invoke(builder, "start");
        services = (Services) invoke(server, "services");
    }

    private static Class<?> serverClass() {
        try {
            return Class.forName(SERVER);
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(
                    "HostedServiceContract needs a server; add the test dependency io.kvorum:kvorum-embedded", missing);
        }
    }

    /** @param target an object, or the class of a static method */
    private static Object invoke(Object target, String name, Object... arguments) {
        Class<?> type = target instanceof Class<?> given ? given : target.getClass();
        try {
            return List.of(type.getMethods()).stream()
                    .filter(method -> method.getName().equals(name) && method.getParameterCount() == arguments.length)
                    .findFirst()
                    .orElseThrow(NoSuchMethodException::new)
                    .invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw new IllegalStateException(
                    "the member's " + name + " failed: " + thrown.getCause(), thrown.getCause());
        } catch (ReflectiveOperationException mismatch) {
            throw new IllegalStateException("kvorum-tck and kvorum-embedded must have the same version", mismatch);
        }
    }

    Services services() {
        return services;
    }

    /** Adds the users and enables authentication. */
    void enableUsers(List<String> withRootRole, String withoutRoles) {
        addUser(withoutRoles);
        for (String user : withRootRole) {
            addUser(user);
            call(AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole("root"));
        }
        call(AuthEnableRequest.newBuilder());
    }

    private void addUser(String name) {
        call(AuthUserAddRequest.newBuilder().setName(name).setPassword(PASSWORD));
    }

    String tokenOf(String user) {
        return tokens.computeIfAbsent(user, name -> {
            Object login = call(AuthenticateRequest.newBuilder().setName(name).setPassword(PASSWORD));
            return ((AuthenticateResponse) login).getToken();
        });
    }

    private Object call(Message.Builder request) {
        CompletableFuture<Object> response = new CompletableFuture<>();
        services.call(ANONYMOUS, request.build(), Reply.of(response::complete, response::completeExceptionally));
        return Await.result(response);
    }

    /** Calls a unary method by its full name. */
    void call(String method, String token, Message request, Reply<DynamicMessage> reply) {
        Rpc<?, ?, ?> rpc = services.rpcs().stream()
                .filter(served -> served.fullName().equals(method))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the member has no method " + method));
        RequestContext context =
                RequestContext.background(RequestContext.NO_DEADLINE, Optional.of(token), Runnable::run);
        services.call(method, context, request, responseParser(rpc), reply);
    }

    static Parser<DynamicMessage> responseParser(Rpc<?, ?, ?> rpc) {
        return DynamicMessage.getDefaultInstance(rpc.method().getOutputType()).getParserForType();
    }

    @Override
    public void close() {
        invoke(server, "close");
    }
}
