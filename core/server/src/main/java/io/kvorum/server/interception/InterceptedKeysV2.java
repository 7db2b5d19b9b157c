package io.kvorum.server.interception;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.api.v2.KeysV2.Wait;
import io.kvorum.api.v2pb.Action;
import io.kvorum.api.v2pb.KeyWriteRequest;
import io.kvorum.state.v2.NodeKind;
import io.kvorum.state.v2.UpdateProbe;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Intercepts the keys of the v2 API, which has no rows in the RPC table. Some requests do not say whether their path is a directory,
 * although they then reach the keys below it.
 *
 * @param kinds what this member has at a path now
 */
record InterceptedKeysV2(KeysV2 keys, InterceptorChain chain, Function<String, NodeKind> kinds) implements KeysV2 {
    private static final String WRITE = "v2.Keys/Write";

    @Override
    public void read(RequestContext context, Read request, Reply<KeyAnswer> reply) {
        if (request.recursive() || kinds.apply(request.path()) == NodeKind.DIRECTORY) {
            read(context, request, true, reply);
            return;
        }
        read(
                context,
                request,
                false,
                Reply.of(
                        response -> {
                            if (response instanceof KeyAnswer.Event event
                                    && event.node().directory()) {
                                // The directory was created meanwhile, or this member was behind.
                                read(context, request, true, reply);
                            } else {
                                reply.complete(response);
                            }
                        },
                        reply::fail));
    }

    private void read(RequestContext context, Read request, boolean directory, Reply<KeyAnswer> reply) {
        chain.unary(
                "v2.Keys/Read", context, request, directory, reply, observed -> keys.read(context, request, observed));
    }

    @Override
    public void write(RequestContext context, KeyWriteRequest request, Reply<KeyAnswer> reply) {
        // Only an update without a value can set the TTL of a directory without saying so.
        boolean ambiguous =
                request.getAction() == Action.UPDATE && request.getValue().isEmpty() && !request.getDirectory();
        NodeKind kind = ambiguous ? kinds.apply(request.getPath()) : NodeKind.FILE;
        boolean directory = kind == NodeKind.DIRECTORY;
        // A retry is recognised by its bytes, so each attempt must send the same writes, whatever the path is by then.
        if (!ambiguous || kind != NodeKind.MISSING && context.retryId().isEmpty()) {
            write(context, request, directory, reply);
            return;
        }
        // The path may exist by the time that the write is applied.
        Consumer<KeyAnswer> onResponse = response -> {
            if (UpdateProbe.foundDirectory(response)) {
                write(context, request, true, reply);
            } else {
                reply.complete(response);
            }
        };
        chain.unary(
                WRITE,
                context,
                request,
                directory,
                Reply.of(onResponse, reply::fail),
                observed -> update(context, request, directory, observed));
    }

    /** Executes an update without a value once the probe has found a file, or a directory that the interceptors have seen as one. */
    private void update(RequestContext context, KeyWriteRequest update, boolean directory, Reply<KeyAnswer> reply) {
        Consumer<KeyAnswer> onResponse = response -> {
            if (UpdateProbe.foundFile(response) || directory && UpdateProbe.foundDirectory(response)) {
                keys.write(context, update, reply);
            } else {
                reply.complete(response);
            }
        };
        keys.write(context, UpdateProbe.of(update), Reply.of(onResponse, reply::fail));
    }

    private void write(RequestContext context, KeyWriteRequest request, boolean directory, Reply<KeyAnswer> reply) {
        chain.unary(WRITE, context, request, directory, reply, observed -> keys.write(context, request, observed));
    }

    @Override
    public void await(RequestContext context, Wait request, Sink<KeyAnswer> sink) {
        chain.serverStream("v2.Keys/Wait", context, request, sink, observed -> keys.await(context, request, observed));
    }
}
