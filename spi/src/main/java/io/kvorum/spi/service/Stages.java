package io.kvorum.spi.service;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.spi.Experimental;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Converts between {@link Reply} and {@link CompletionStage}, so that a service can chain its inner calls.
 *
 * <p>The stage of an inner call completes on the service's thread. So do the stages that the service derives from it on that thread,
 * unless it uses the {@code Async} methods without {@link ServiceContext#executor}. Never wait for a stage on that thread: it could not
 * complete. Cancelling a stage does not cancel its inner call; only the context does. Experimental until a third-party service uses it.
 *
 * @since 1.16
 */
@Experimental
public final class Stages {
    /** A unary method of one of {@link ServiceContext#services}, such as {@code kv::put}. */
    @FunctionalInterface
    public interface InnerMethod<Q, A> {
        void call(RequestContext context, Q request, Reply<A> reply);
    }

    /** A unary method of the service {@code S} that returns its response as a stage. */
    @FunctionalInterface
    public interface Method<S, Q, A> {
        CompletionStage<A> call(S service, RequestContext context, Q request);
    }

    private Stages() {}

    /** Makes an inner call. If it fails, the stage completes exceptionally with its {@link KvorumException}. */
    public static <Q, A> CompletionStage<A> call(InnerMethod<Q, A> method, RequestContext context, Q request) {
        return of(reply -> method.call(context, request, reply));
    }

    /** The same for any call that takes a reply, such as a call by name. */
    public static <A> CompletionStage<A> of(Consumer<Reply<A>> call) {
        CompletableFuture<A> stage = new CompletableFuture<>();
        call.accept(Reply.of(stage::complete, stage::completeExceptionally));
        return stage;
    }

    /** Adapts a method for {@link io.kvorum.api.rpc.RpcService#unary}. Its stage ends the call as in {@link #deliver}, from any thread. */
    public static <S, Q, A> Rpc.Unary<S, Q, A> unary(Method<S, Q, A> method) {
        return (service, context, request, reply) -> deliver(context, method.call(service, context, request), reply);
    }

    /**
     * Passes a stage's result or its {@link KvorumException} to a reply, on the thread that completes the stage. Any other exception of the
     * stage, and any that the reply throws, fails the call as if its method had thrown it. {@code whenComplete} would lose those.
     *
     * @param call the context that the server has passed to a method of the service
     */
    public static <A> void deliver(RequestContext call, CompletionStage<? extends A> stage, Reply<A> reply) {
        stage.<Void>handle((response, failure) -> {
                    if (failure == null) {
                        reply.complete(response);
                    } else if (causeOf(failure) instanceof KvorumException error) {
                        reply.fail(error);
                    } else {
                        rethrow(failure);
                    }
                    return null;
                })
                .whenComplete((unused, failure) -> {
                    if (failure != null) {
                        call.homeExecutor().execute(() -> rethrow(failure));
                    }
                });
    }

    /** Throws the exception that has failed a stage. */
    static void rethrow(Throwable failure) {
        Throwable cause = causeOf(failure);
        if (cause instanceof Error error) {
            throw error;
        }
        throw cause instanceof RuntimeException unchecked ? unchecked : new CompletionException(cause);
    }

    private static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
