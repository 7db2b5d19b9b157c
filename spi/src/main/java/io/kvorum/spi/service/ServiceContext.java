package io.kvorum.spi.service;

import io.kvorum.api.rpc.Services;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.runtime.NodeRuntime;
import java.util.concurrent.Executor;

/**
 * What the server provides to a service. Safe for any thread.
 *
 * @since 1.14
 */
@Experimental
public interface ServiceContext {
    /** The clock, lanes and metrics. A task that throws an exception on one of these lanes stops the member, unlike on {@link #executor}. */
    NodeRuntime runtime();

    /**
     * etcd's v3 services. Their calls pass the interceptors, and have the permissions of the context that is passed. Their replies and sinks
     * are called on the service's thread. The member may have no leader yet while the factory runs.
     */
    Services services();

    /** Runs tasks on the service's thread, and logs their exceptions. It never refuses a task, so the service must bound their number. */
    Executor executor();
}
