package io.kvorum.benchmarks.kubernetes;

import io.kvorum.benchmarks.endpoint.EndpointOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command-line options for a cluster that is already running. */
final class RunningClusterOptions {
    @Mixin
    EndpointOptions connection = new EndpointOptions();

    @Option(
            names = "--prefix",
            description =
                    "Each run writes below a new, random directory under this prefix (default: ${DEFAULT-VALUE}).")
    String prefix = "/kvorum-benchmark/";

    @Option(
            names = "--allow-compaction",
            description =
                    "Compacts the running cluster. This discards the history of ALL its keys, not only the run's.")
    boolean allowCompaction;

    @Option(
            names = "--quota-bytes",
            description = "The cluster's quota, if its status does not report one (default: ${DEFAULT-VALUE}).")
    long quotaBytes = 2L << 30;
}
