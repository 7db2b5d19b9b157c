package io.kvorum.benchmarks.kubernetes;

import static com.google.common.base.Preconditions.checkArgument;

import io.kvorum.benchmarks.load.PodValues;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The size and the timing of the workload, as given on the command line. */
final class Scenario {
    /** How the pods are listed. */
    enum Lists {
        PAGED,
        STREAM,
        BOTH,
        NONE
    }

    private static final int WARM_UP_SECONDS = 30;
    private static final int WARM_UP_BYTES = 120_000_000;

    @Option(names = "--nodes", description = "Nodes, each with a node lease of 450 bytes (default: ${DEFAULT-VALUE}).")
    int nodes = 10_000;

    @Option(names = "--pods", description = "Pods (default: 10 per node).")
    private @Nullable Integer pods;

    @Option(names = "--pod-bytes", description = "Size of a pod (default: ${DEFAULT-VALUE}).")
    int podBytes = PodValues.DEFAULT_BYTES;

    @Option(
            names = "--store-gigabytes",
            description = "Instead of --pods: fills the store to this size, half with pods and half with their history."
                    + " Compactions keep that much history.")
    private double storeGigabytes;

    @Option(names = "--seconds", description = "Duration of the updates (default: ${DEFAULT-VALUE}).")
    double seconds = 60;

    @Option(
            names = "--warmup",
            description =
                    "Seconds of unreported updates on each started server; 0 for none (default: --seconds, at most "
                            + WARM_UP_SECONDS + ").")
    private @Nullable Double warmup;

    @Option(names = "--pod-writers", description = "Concurrent pod updates (default: ${DEFAULT-VALUE}).")
    int podWriters = 24;

    @Option(names = "--lease-writers", description = "Concurrent node lease updates (default: ${DEFAULT-VALUE}).")
    int leaseWriters = 96;

    @Option(
            names = "--write-rate",
            description =
                    "Updates of pods and node leases per second, shared equally by the writers (default: unlimited).")
    private double writeRate = Double.POSITIVE_INFINITY;

    @Option(names = "--event-rate", description = "Events created per second; 0 for none (default: ${DEFAULT-VALUE}).")
    int eventRate = 50;

    @Option(names = "--event-ttl", description = "Seconds after which an event expires (default: ${DEFAULT-VALUE}).")
    int eventTtl = 20;

    @Option(
            names = "--get-rate",
            description = "GETs of pods from the watch cache per second; 0 for none (default: ${DEFAULT-VALUE}).")
    int getRate = 100;

    @Option(
            names = "--prev-kv",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Watches with prev_kv, as kube-apiserver does before 1.38 (default: ${DEFAULT-VALUE}).")
    boolean prevKv = true;

    @Option(
            names = "--lists",
            description = "How all pods are listed repeatedly: paged, stream (RangeStream), both in turn, or none"
                    + " (default: both).")
    Lists lists = Lists.BOTH;

    @Option(names = "--page-size", description = "Pods per page of a paged list (default: ${DEFAULT-VALUE}).")
    int pageSize = 500;

    @Option(
            names = "--scan-interval",
            description = "Seconds between keys-only scans of all pods; 0 for none (default: ${DEFAULT-VALUE}).")
    double scanInterval = 30;

    @Option(
            names = "--compaction-interval",
            description = "Seconds between compactions; 0 for none (default: ${DEFAULT-VALUE}).")
    double compactionInterval = 15;

    int pods() {
        if (pods != null) {
            return pods;
        }
        return (int) Math.min(Integer.MAX_VALUE, historyBytes() > 0 ? historyBytes() / podBytes : 10L * nodes);
    }

    /** The time between the updates of one writer; zero if the rate is unlimited. */
    Duration writeInterval() {
        return Duration.ofNanos((long) (1e9 * (podWriters + leaseWriters) / writeRate));
    }

    double warmUpSeconds() {
        return warmup != null ? warmup : Math.min(seconds, WARM_UP_SECONDS);
    }

    /** The same kinds of requests, on a store that is filled in a few seconds. */
    Scenario forWarmUp() {
        Scenario small = new Scenario();
        small.nodes = Math.min(nodes, 1_000);
        small.pods = Math.min(pods(), WARM_UP_BYTES / Math.max(podBytes, PodValues.DEFAULT_BYTES));
        small.podBytes = podBytes;
        small.seconds = warmUpSeconds();
        small.compactionInterval = Math.min(compactionInterval, small.seconds / 4);
        small.eventRate = eventRate;
        small.getRate = getRate;
        small.scanInterval = scanInterval;
        small.lists = lists;
        small.prevKv = prevKv;
        return small;
    }

    /** The history that compactions keep; 0 if they keep one interval, as those of kube-apiserver do. */
    long historyBytes() {
        return (long) (storeGigabytes * 1e9 / 2);
    }

    /** @throws IllegalArgumentException if an option is out of range */
    void validate() {
        checkArgument(podBytes >= 1 && podBytes <= 1_000_000, "--pod-bytes must be between 1 and 1000000");
        checkArgument(pods == null || storeGigabytes == 0, "use either --pods or --store-gigabytes");
        checkArgument(storeGigabytes >= 0, "--store-gigabytes must not be negative");
        checkArgument(nodes >= 1 && nodes <= 50_000_000, "--nodes must be between 1 and 50000000");
        checkArgument(pods() >= 1 && pods() <= 50_000_000, "the number of pods must be between 1 and 50000000");
        checkArgument(seconds > 0, "--seconds must be positive");
        checkArgument(warmUpSeconds() >= 0, "--warmup must not be negative");
        checkArgument(podWriters >= 1 && leaseWriters >= 1, "--pod-writers and --lease-writers must be at least 1");
        checkArgument(writeRate >= 1, "--write-rate must be at least 1");
        checkArgument(eventRate >= 0 && eventRate <= 100_000, "--event-rate must be between 0 and 100000");
        checkArgument(getRate >= 0 && getRate <= 100_000, "--get-rate must be between 0 and 100000");
        checkArgument(eventTtl >= 1 && pageSize >= 1, "--event-ttl and --page-size must be at least 1");
        checkArgument(scanInterval >= 0 && compactionInterval >= 0, "an interval must not be negative");
    }

    String describe() {
        return String.format(
                Locale.ROOT,
                "%,d pods of %,d bytes, %,d nodes, %s%.0f s of updates by %d writers%s",
                pods(),
                podBytes,
                nodes,
                historyBytes() > 0 ? String.format(Locale.ROOT, "%.2f GB of history, ", historyBytes() / 1e9) : "",
                seconds,
                podWriters + leaseWriters,
                Double.isFinite(writeRate) ? String.format(Locale.ROOT, " at %,.0f per second", writeRate) : "");
    }
}
