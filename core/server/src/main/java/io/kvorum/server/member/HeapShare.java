package io.kvorum.server.member;

import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.PartSettings;

/** The heap that the state and the row cache share: half of it, because clients and write buffers need the other half. */
final class HeapShare {
    /** About what a member keeps regardless of its heap and its data: class objects, JAR indexes and tables of a fixed size. */
    private static final long FIXED_BYTES = 20 << 20;

    private HeapShare() {}

    static long stateAndCacheBytes(Configuration configuration) {
        long heap = PartSettings.heapBytes(configuration.get(PartSettings.MEMORY_BUDGET_BYTES));
        long outsideBudget = Runtime.getRuntime().maxMemory() - heap;
        // An in-memory storage is part of the state, and has no write buffers.
        long share = configuration.get(PartSettings.STORAGE).equals("memory") ? heap / 3 * 2 : heap / 2;
        // An operator who raises a limit above its default has sized the rest accordingly.
        long raised = Math.max(0, Math.min(heap, configuration.get(PartSettings.STATE_MEMORY_BYTES)) - heap / 3)
                + Math.max(0, Math.min(heap, configuration.get(PartSettings.ROW_CACHE_BYTES)) - heap / 8);
        return share + raised - Math.max(0, FIXED_BYTES - outsideBudget);
    }
}
