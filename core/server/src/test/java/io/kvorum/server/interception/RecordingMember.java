package io.kvorum.server.interception;

import io.kvorum.api.ClientStream;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.engine.call.Calls;
import io.kvorum.engine.call.Routes;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.state.v2.NodeKind;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Services that record the methods called on them and on their streams, and a client that records what it receives. */
final class RecordingMember {
    final List<String> events = new ArrayList<>();
    final MemoryBudget memory = new MemoryBudget(1 << 20);
    final ClientCall context = new ClientCall(memory, "client", Runnable::run);
    final Services services;
    final Calls calls;
    final List<Object> responses = new ArrayList<>();
    List<Object> lastCall = List.of();
    boolean clientIsReady = true;
    boolean serviceHasDemand = true;
    Runnable serviceDemandSignal = () -> {};

    private final List<Object> lastArguments = new ArrayList<>();

    RecordingMember() {
        Services.Builder builder = Services.builder();
        EtcdRpcs.ALL.stream().map(Rpc::service).distinct().forEach(type -> add(builder, type));
        services = builder.build();
        Routes routes = new Routes();
        EtcdRpcs.ALL.forEach(
                rpc -> routes.bind(rpc, services.find(rpc.service()).orElseThrow()));
        calls = new Calls(List.of()).with(routes);
    }

    /** The interceptors are named 0, 1 and so on. */
    Services behind(Interceptor... interceptors) {
        Interceptors chain = new Interceptors(IntStream.range(0, interceptors.length)
                .mapToObj(i -> new InterceptorChain.Link(Integer.toString(i), interceptors[i]))
                .toList());
        Services.Builder wrapped = chain.wrap(calls, caller -> "")
                .services()
                .add(KeysV2.class, recording(KeysV2.class))
                .add(AuthV2.class, recording(AuthV2.class));
        return chain.wrapV2(wrapped.build(), caller -> "", path -> NodeKind.MISSING);
    }

    /** The reply, sink or request of the latest recorded call. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    <T> T lastArgument() {
        return (T) lastArguments.get(lastArguments.size() - 1);
    }

    List<Object> lastArguments() {
        return lastArguments;
    }

    private <S> void add(Services.Builder builder, Class<S> type) {
        builder.add(type, recording(type));
    }

    private <S> S recording(Class<S> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("hasDemand")) {
                        return serviceHasDemand;
                    }
                    if (method.getName().equals("onDemand")) {
                        serviceDemandSignal = (Runnable) arguments[0];
                        return null;
                    }
                    events.add(method.getName());
                    if (arguments != null) {
                        lastCall = Arrays.asList(arguments);
                        lastArguments.add(arguments[arguments.length - 1]);
                    }
                    return ClientStream.class.isAssignableFrom(method.getReturnType())
                            ? recording(method.getReturnType())
                            : null;
                }));
    }

    <A> Sink<A> client() {
        return new Sink<>() {
            @Override
            public boolean offer(A response) {
                return clientIsReady && responses.add(response);
            }

            @Override
            public boolean isReady() {
                return clientIsReady;
            }

            @Override
            public void onReady(Runnable signal) {}

            @Override
            public void complete() {
                events.add("client completed");
            }

            @Override
            public void fail(KvorumException error) {
                events.add("client " + error.status().name());
            }
        };
    }
}
