package io.kvorum.ratis;

import io.kvorum.replication.driver.DriverSettings;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.time.Duration;
import java.util.List;

/**
 * Settings, under etcd's names where etcd has them.
 *
 * @param snapshotCount number of entries after which the state is made durable, so that older log entries may be purged
 * @param keptEntries number of entries that are retained in the log although the durable state includes them
 */
record RatisSettings(Duration heartbeat, Duration election, boolean preVote, long snapshotCount, long keptEntries) {
    /** Maximum size of an entry. Ratis allocates a log write buffer of this size. */
    static final int ENTRY_BYTES_MAX = 16 << 20;

    private static final ConfigKey<Boolean> PRE_VOTE = ConfigKey.bool(
                    "pre-vote",
                    true,
                    "Runs a pre-vote before each election, so that a partitioned member does not disrupt the cluster.")
            .withPlainName();

    /** All settings. */
    static final List<ConfigKey<?>> KEYS = List.of(
            DriverSettings.HEARTBEAT,
            DriverSettings.ELECTION,
            PRE_VOTE,
            DriverSettings.SNAPSHOT_COUNT,
            DriverSettings.CATCH_UP);

    /** Reads the settings; fails if they contradict one another. */
    static RatisSettings of(Config config) {
        long heartbeat = config.get(DriverSettings.HEARTBEAT);
        long election = config.get(DriverSettings.ELECTION);
        if (5 * heartbeat > election) {
            throw new ComponentException("--election-timeout[" + election
                    + "ms] should be at least as 5 times as --heartbeat-interval[" + heartbeat + "ms]");
        }
        return new RatisSettings(
                Duration.ofMillis(heartbeat),
                Duration.ofMillis(election),
                config.get(PRE_VOTE),
                config.get(DriverSettings.SNAPSHOT_COUNT),
                config.get(DriverSettings.CATCH_UP));
    }
}
