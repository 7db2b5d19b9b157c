package io.kvorum.benchmarks.interfaces;

import com.google.protobuf.Message;
import io.kvorum.api.rpc.Rpc;
import java.io.IOException;
import java.util.function.Predicate;

/** A protocol that carries etcd's RPCs to one member. */
interface Wire {
    /** A response that has not been decoded yet. */
    interface Response {
        void mergeInto(Message.Builder message) throws IOException;
    }

    /** A request that has been encoded. */
    interface Exchange {
        /** Sends it, and passes on its responses until the call ends or the predicate accepts one. Throws if the call fails. */
        void run(Predicate<Response> isLast) throws IOException;
    }

    boolean serves(Rpc<?, ?, ?> rpc);

    /** The token is empty for an anonymous call. */
    Exchange encode(Rpc<?, ?, ?> rpc, Message request, String token) throws IOException;
}
