package io.kvorum.benchmarks.kubernetes;

import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.benchmarks.connection.EndpointOptions;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A cluster that may hold other data. The run keeps to a prefix of its own, deletes it afterwards, and stays below the quota. */
final class RunningCluster implements AutoCloseable {
    /** A cluster that reaches its quota rejects the writes of all clients until an operator clears the alarm. */
    private static final double QUOTA_SHARE = 0.75;

    /** Tokens expire, by default after five minutes. */
    private static final long LOGIN_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The command-line options for such a cluster. */
    static final class Options {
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

    private final Options options;
    private final StoreClient client;
    private final String prefix;
    private final long initialBytes;
    private final long limitBytes;
    private long roomBytes;
    private long lastLoginNanos;

    /** @throws IllegalStateException if the initial data would not fit */
    RunningCluster(Options options, Scenario scenario) {
        this.options = options;
        prefix = options.prefix + UUID.randomUUID() + "/";
        client = new StoreClient(options.connection::open);
        try {
            logIn();
            StatusResponse status = client.on(StoreClient.Connection.CONTROL).status();
            initialBytes = size(status);
            long quota = status.getDbSizeQuota() > 0 ? status.getDbSizeQuota() : options.quotaBytes;
            limitBytes = (long) (QUOTA_SHARE * quota);
            requireRoom(initialBytes
                    + (long) scenario.pods() * scenario.podBytes
                    + (long) scenario.nodes * LoadRun.LEASE_BYTES
                    + scenario.historyBytes());
        } catch (RuntimeException failure) {
            client.close();
            throw failure;
        }
    }

    Target target() {
        // A store may need up to twice the size of the data, because of partly filled pages.
        return new Target(client, prefix, options.allowCompaction, this::observe, () -> roomBytes / 2);
    }

    private Target.Usage observe(long dataBytes) {
        if (System.nanoTime() - lastLoginNanos > LOGIN_INTERVAL_NANOS) {
            logIn();
        }
        StatusResponse status = client.on(StoreClient.Connection.CONTROL).status();
        // A store that compresses may report a smaller size than the one that counts toward its quota.
        requireRoom(Math.max(size(status), options.allowCompaction ? 0 : initialBytes + dataBytes));
        return new Target.Usage((double) status.getDbSize(), Double.NaN, Double.NaN, Double.NaN, Double.NaN);
    }

    private void logIn() {
        options.connection.login().ifPresent(login -> client.logIn(login.getName(), login.getPassword()));
        lastLoginNanos = System.nanoTime();
    }

    private static long size(StatusResponse status) {
        return Math.max(status.getDbSize(), status.getDbSizeInUse());
    }

    private void requireRoom(long bytes) {
        roomBytes = limitBytes - bytes;
        if (roomBytes < 0) {
            throw new IllegalStateException(String.format(
                    Locale.ROOT,
                    "the store would hold %,d MiB, more than %.0f %% of its quota; " + WriteLog.QUOTA_REMEDY,
                    bytes >> 20,
                    100 * QUOTA_SHARE));
        }
    }

    @Override
    public void close() {
        try (client) {
            client.on(StoreClient.Connection.CONTROL).deleteUnder(prefix);
        } catch (StatusRuntimeException failure) {
            throw new IllegalStateException(
                    "cannot delete the run's keys (" + failure.getMessage() + "); run: etcdctl del --prefix " + prefix,
                    failure);
        }
    }
}
