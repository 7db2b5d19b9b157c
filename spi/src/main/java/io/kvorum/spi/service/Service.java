package io.kvorum.spi.service;

import io.kvorum.api.rpc.Rpc;
import io.kvorum.spi.Experimental;
import java.util.List;

/**
 * A set of RPCs. The server calls their methods one at a time on the service's own thread, after the interceptors and the check of the
 * declared {@link io.kvorum.api.rpc.Need}. A {@link io.kvorum.api.error.KvorumException} that a method throws is the call's error. Any other
 * exception is logged, and fails the call with {@code INTERNAL}. A method that blocks delays only the calls of this service.
 * Experimental until a third-party service uses it.
 *
 * @since 1.14
 */
@Experimental
public interface Service extends AutoCloseable {
    /**
     * The RPCs, declared with an {@link io.kvorum.api.rpc.RpcService} for this object's class. Called once.
     *
     * <p>A path such as {@code counter/add} is served as JSON at {@code /v3/counter/add}. A path that begins with a slash is a plain HTTP
     * route, whose RPC is unary and has the messages {@code kvorumpb.RouteRequest} and {@code kvorumpb.RouteResponse}.
     */
    List<Rpc<?, ?, ?>> rpcs();

    /**
     * Whether a repeated call with the same {@linkplain io.kvorum.api.RequestContext#retryId request ID} has no further effect. Passing the
     * ID on is not enough if the service computes another inner request the second time. If false, the server refuses calls with an ID.
     */
    default boolean handlesRequestIds() {
        return false;
    }

    /** Releases threads and connections (SVC-5). May block, and may run concurrently with a call. */
    @Override
    default void close() {}
}
