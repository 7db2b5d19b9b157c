package io.kvorum.server.interception;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.api.v2pb.KeyWriteRequest;

/** Intercepts the keys of the v2 API, which has no rows in the RPC table. */
record InterceptedKeysV2(KeysV2 keys, InterceptorChain chain) implements KeysV2 {
    @Override
    public void read(RequestContext context, Read request, Reply<KeyAnswer> reply) {
        chain.unary("v2.Keys/Read", context, request, reply, observed -> keys.read(context, request, observed));
    }

    @Override
    public void write(RequestContext context, KeyWriteRequest request, Reply<KeyAnswer> reply) {
        chain.unary("v2.Keys/Write", context, request, reply, observed -> keys.write(context, request, observed));
    }

    @Override
    public void await(RequestContext context, Wait request, Sink<KeyAnswer> sink) {
        chain.serverStream("v2.Keys/Wait", context, request, sink, observed -> keys.await(context, request, observed));
    }
}
