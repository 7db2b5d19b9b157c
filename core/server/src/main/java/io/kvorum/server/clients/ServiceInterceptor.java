package io.kvorum.server.clients;

import com.google.protobuf.Message;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.KeysV2;

/** Wraps the calls of a member's services. {@link InterceptedServices} calls each method once per RPC or service, at startup. */
public interface ServiceInterceptor {
    /**
     * Returns the RPC with a wrapped call, or unchanged. The call of a bidirectional stream must return the stream type of its
     * service, such as {@link io.kvorum.api.WatchStream}.
     */
    <S, Q extends Message, A> Rpc<S, Q, A> intercept(Rpc<S, Q, A> rpc);

    /** Wraps the keys of the v2 API, which has no RPCs. */
    default KeysV2 intercept(KeysV2 keys) {
        return keys;
    }

    /** Wraps the users and roles of the v2 API. */
    default AuthV2 intercept(AuthV2 users) {
        return users;
    }
}
