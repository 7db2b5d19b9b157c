package io.kvorum.server.runtime;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.util.function.ToLongFunction;

/**
 * What the JVM says of itself, under the names that its dashboards expect. Its beans are asked when somebody looks, and not
 * before: a start has no time to load them.
 */
public final class JvmMetrics {
    private JvmMetrics() {}

    /** Registers all of them with a node's runtime. */
    public static void register(ThreadedNodeRuntime runtime) {
        NodeMetrics metrics = (NodeMetrics) runtime.metrics();
        memory(metrics, "heap", MemoryMXBean::getHeapMemoryUsage);
        memory(metrics, "nonheap", MemoryMXBean::getNonHeapMemoryUsage);
        metrics.gauge(
                "jvm_threads_current",
                "Number of live threads.",
                () -> ManagementFactory.getThreadMXBean().getThreadCount());
        metrics.gauge(
                "jvm_classes_currently_loaded",
                "Number of classes currently loaded.",
                () -> ManagementFactory.getClassLoadingMXBean().getLoadedClassCount());
        metrics.counterFrom(
                "jvm_gc_collections_total",
                "Number of garbage collections.",
                () -> sumOfCollectors(GarbageCollectorMXBean::getCollectionCount));
        metrics.counterFrom(
                "jvm_gc_seconds_total",
                "Time spent in garbage collection.",
                () -> sumOfCollectors(GarbageCollectorMXBean::getCollectionTime) / 1_000.0);
    }

    @FunctionalInterface
    private interface Area {
        MemoryUsage of(MemoryMXBean memory);
    }

    private static void memory(NodeMetrics metrics, String name, Area area) {
        metrics.gauge(
                "jvm_memory_used_bytes", "Memory in use.", () -> usage(area).getUsed(), "area", name);
        metrics.gauge(
                "jvm_memory_committed_bytes",
                "Memory committed to the JVM by the operating system.",
                () -> usage(area).getCommitted(),
                "area",
                name);
        metrics.gauge(
                "jvm_memory_max_bytes",
                "Maximum memory that the JVM may use; -1 if there is no limit.",
                () -> usage(area).getMax(),
                "area",
                name);
    }

    private static MemoryUsage usage(Area area) {
        return area.of(ManagementFactory.getMemoryMXBean());
    }

    private static long sumOfCollectors(ToLongFunction<GarbageCollectorMXBean> number) {
        // A collector that does not count says -1.
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(collector -> Math.max(0, number.applyAsLong(collector)))
                .sum();
    }
}
