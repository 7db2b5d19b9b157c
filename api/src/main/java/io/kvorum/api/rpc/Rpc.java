package io.kvorum.api.rpc;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import java.util.List;

/**
 * An RPC as it is declared, and how its service is called. What a service answers is a message or an
 * {@link io.kvorum.api.answer.Answer}.
 *
 * @param <S> the service's interface
 * @param <Q> the request
 * @param <A> what the service answers
 * @param method names and types, as the {@code .proto} file has them
 * @param service under which {@link Services} has the service
 * @param need of callers while users are switched on; the service looks after it
 * @param request the request without content
 * @param call the service's method
 * @param paths those of the JSON gateway behind its prefix, for example {@code kv/put}; may be empty
 */
public record Rpc<S, Q extends Message, A>(
        MethodDescriptor method, Class<S> service, Need need, Q request, Call<S, Q, A> call, List<String> paths) {
    public Rpc {
        paths = List.copyOf(paths);
    }

    /**
     * The method's name in gRPC, such as {@code etcdserverpb.KV/Put}.
     *
     * @since 1.14
     */
    public String fullName() {
        return method.getService().getFullName() + "/" + method.getName();
    }

    /** The same RPC, called in another way. */
    public Rpc<S, Q, A> withCall(Call<S, Q, A> other) {
        return new Rpc<>(method, service, need, request, other, paths);
    }

    /** A method of a service. */
    public sealed interface Call<S, Q, A> {}

    /** One request, one answer. */
    @FunctionalInterface
    public non-sealed interface Unary<S, Q, A> extends Call<S, Q, A> {
        void call(S service, RequestContext context, Q request, Reply<A> reply);
    }

    /** One request, a stream of answers. */
    @FunctionalInterface
    public non-sealed interface ServerStream<S, Q, A> extends Call<S, Q, A> {
        void call(S service, RequestContext context, Q request, Sink<A> sink);
    }

    /** A stream in both directions. */
    @FunctionalInterface
    public non-sealed interface BothWays<S, Q, A> extends Call<S, Q, A> {
        ClientStream<Q> open(S service, RequestContext context, Sink<A> sink);
    }
}
