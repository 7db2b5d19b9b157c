package io.kvorum.spi.interceptor;

import io.kvorum.spi.runtime.NodeRuntime;

/** What the server provides to an interceptor. Interceptors are created before the member opens its data or its ports. */
public interface InterceptorContext {
    /** The member's clock, metrics, lanes and timers. */
    NodeRuntime runtime();
}
