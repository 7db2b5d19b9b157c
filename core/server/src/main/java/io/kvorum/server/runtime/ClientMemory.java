package io.kvorum.server.runtime;

import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.state.heap.HeapFraction;

/** What all clients of a node may make it keep at once, and how that is measured. */
public final class ClientMemory {
    private ClientMemory() {}

    /**
     * The budget of a node.
     *
     * @param bytes as the operator has set it, or 0 for the default
     */
    public static MemoryBudget budget(long bytes, long heapBytes) {
        return new MemoryBudget(bytes != 0 ? bytes : HeapFraction.CLIENTS.of(heapBytes));
    }

    /** Registers the measurements with a node's runtime. */
    public static void register(ThreadedNodeRuntime runtime) {
        NodeMetrics metrics = (NodeMetrics) runtime.metrics();
        MemoryBudget budget = runtime.clientMemory();
        metrics.gauge(
                "kvorum_client_memory_bytes", "Memory currently used by client requests and responses.", budget::taken);
        metrics.gauge(
                "kvorum_client_memory_limit_bytes",
                "Memory limit for all client requests and responses.",
                budget::bytesMax);
        metrics.gauge("kvorum_client_memory_waiting", "Number of responses waiting for memory.", budget::waiting);
        metrics.counterFrom(
                "kvorum_client_memory_refused_total",
                "Number of times that memory for a request or response was not immediately available.",
                budget::refused);
    }
}
