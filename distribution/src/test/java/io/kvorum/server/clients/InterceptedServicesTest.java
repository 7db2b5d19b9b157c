package io.kvorum.server.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.kvorum.api.RequestContext;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class InterceptedServicesTest {
    private static final RequestContext CALLER = RequestContext.background(Runnable::run);

    private final List<String> seen = new ArrayList<>();
    private final List<Method> reached = new ArrayList<>();

    @Test
    void withoutInterceptorsNothingIsWrapped() {
        Services services = services();
        assertThat(InterceptedServices.of(services, List.of())).isSameAs(services);
    }

    @Test
    void everyRpcPassesEachInterceptorOnceAndReachesItsOwnMethod() {
        Services plain = services();
        Services intercepted = InterceptedServices.of(plain, List.of(new Noting("outer"), new Noting("inner")));
        for (Rpc<?, ?, ?> rpc : intercepted.rpcs()) {
            seen.clear();
            reached.clear();
            call(plain, rpc);
            call(intercepted, rpc);

            String name = rpc.method().getName();
            assertThat(seen).containsExactly("outer " + name, "inner " + name);
            assertThat(reached).hasSize(2).containsOnly(reached.get(0));
        }
    }

    private Services services() {
        Services.Builder builder = Services.builder();
        EtcdRpcs.ALL.stream().map(Rpc::service).distinct().forEach(type -> add(builder, type));
        return builder.build();
    }

    private <S> void add(Services.Builder builder, Class<S> type) {
        Object service =
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    reached.add(method);
                    return null;
                });
        builder.add(type, type.cast(service));
    }

    private static <S, Q extends Message, A> void call(Services services, Rpc<S, Q, A> rpc) {
        S service = services.find(rpc.service()).orElseThrow();
        if (rpc.call() instanceof Rpc.Unary<S, Q, A> unary) {
            unary.call(service, CALLER, rpc.request(), null);
        } else if (rpc.call() instanceof Rpc.ServerStream<S, Q, A> stream) {
            stream.call(service, CALLER, rpc.request(), null);
        } else {
            ((Rpc.BothWays<S, Q, A>) rpc.call()).open(service, CALLER, null);
        }
    }

    private final class Noting implements ServiceInterceptor {
        private final String name;

        Noting(String name) {
            this.name = name;
        }

        @Override
        public <S, Q extends Message, A> Rpc<S, Q, A> intercept(Rpc<S, Q, A> rpc) {
            String note = name + " " + rpc.method().getName();
            if (rpc.call() instanceof Rpc.Unary<S, Q, A> unary) {
                return rpc.withCall((Rpc.Unary<S, Q, A>) (service, context, request, reply) -> {
                    seen.add(note);
                    unary.call(service, context, request, reply);
                });
            }
            if (rpc.call() instanceof Rpc.ServerStream<S, Q, A> stream) {
                return rpc.withCall((Rpc.ServerStream<S, Q, A>) (service, context, request, sink) -> {
                    seen.add(note);
                    stream.call(service, context, request, sink);
                });
            }
            return rpc.withCall((Rpc.BothWays<S, Q, A>) (service, context, sink) -> {
                seen.add(note);
                return ((Rpc.BothWays<S, Q, A>) rpc.call()).open(service, context, sink);
            });
        }
    }
}
