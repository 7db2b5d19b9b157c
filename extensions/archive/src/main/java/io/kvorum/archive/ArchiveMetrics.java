package io.kvorum.archive;

import io.kvorum.archive.format.Inventory;
import io.kvorum.spi.runtime.Metrics;
import java.util.List;

/** The archive's own metrics. The server reports the lag, as it does for every exporter. */
final class ArchiveMetrics {
    private final Metrics.Counter failures;
    private volatile long bytes;
    private volatile long objects;

    ArchiveMetrics(Metrics metrics) {
        failures = metrics.counter(
                "kvorum_archive_maintenance_failures_total",
                "Number of failed attempts to store a periodic snapshot, merge segments or delete old objects.");
        metrics.gauge("kvorum_archive_bytes", "Size of the archive when this member last listed it.", () -> bytes);
        metrics.gauge(
                "kvorum_archive_objects",
                "Number of objects in the archive when this member last listed it.",
                () -> objects);
    }

    void observe(List<Inventory> all) {
        bytes = all.stream().mapToLong(Inventory::bytes).sum();
        objects = all.stream().flatMap(Inventory::objects).count();
    }

    void countFailure() {
        failures.increment();
    }
}
