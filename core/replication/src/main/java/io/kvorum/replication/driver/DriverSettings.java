package io.kvorum.replication.driver;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.util.ArrayList;
import java.util.List;

/** Settings, under etcd's names. */
public record DriverSettings(
        long heartbeatMilliseconds,
        long electionMilliseconds,

        long snapshotCount,
        long catchUpEntries,
        long catchUpBytes,

        long pendingBytesMax) {
    public static final ConfigKey<Long> HEARTBEAT = ConfigKey.number(
                    "heartbeat-interval", 100, 1, 50_000, "Interval between the leader's heartbeats, in milliseconds.")
            .withPlainName();
    public static final ConfigKey<Long> ELECTION = ConfigKey.number(
                    "election-timeout",
                    1000,
                    1,
                    50_000,
                    "Minimum time without a heartbeat after which a follower starts an election, in milliseconds; at least"
                            + " 5 heartbeat intervals.")
            .withPlainName();
    public static final ConfigKey<Long> SNAPSHOT_COUNT = entries(
            "snapshot-count",
            10_000,
            "Number of applied entries after which the storage is flushed and the log can be truncated");
    public static final ConfigKey<Long> CATCH_UP = entries(
            "snapshot-catchup-entries",
            5_000,
            "Number of older entries kept in the log so that slow followers can catch up");
    private static final ConfigKey<Long> CATCH_UP_BYTES = ConfigKey.bytes(
            "catchup-bytes-max",
            128L << 20,
            0,
            1L << 50,
            "Size limit for the entries that `--snapshot-catchup-entries` keeps; a follower that is further behind receives a snapshot.");

    private static final ConfigKey<Long> PENDING_BYTES_MAX = ConfigKey.heapBytes(
            "pending-bytes-max",
            128L << 20,
            8,
            1L << 20,
            1L << 40,
            "Memory limit for unapplied entries, above which writes are rejected (a cache of applied entries"
                    + " for followers uses up to 25% of this size in addition)");

    /** The simulation lowers it in some runs, because large messages hide bugs. */
    public static final ConfigKey<Long> APPEND_BYTES_MAX = ConfigKey.bytes(
            "append-bytes-max",
            1L << 20,
            1,
            1L << 20,
            "Size limit for the entries in one message to a follower; a larger entry is sent alone.");

    /** The driver's settings, followed by the protocol's own. */
    public static List<ConfigKey<?>> keysWith(ConfigKey<?>... own) {
        List<ConfigKey<?>> keys = new ArrayList<>(List.of(
                HEARTBEAT, ELECTION, SNAPSHOT_COUNT, CATCH_UP, CATCH_UP_BYTES, PENDING_BYTES_MAX, APPEND_BYTES_MAX));
        keys.addAll(List.of(own));
        return List.copyOf(keys);
    }

    /** A number of entries of the log. As in etcd, 0 means the default and the largest numbers are taken. */
    private static ConfigKey<Long> entries(String name, long defaultValue, String doc) {
        long most = 1_000_000_000;
        return ConfigKey.number(name, defaultValue, 0, most, doc + "; 0 means the default.")
                .withReplacement(
                        value -> value == 0 ? defaultValue : Math.min(value, most),
                        "0 means the default, and the maximum is " + most)
                .withPlainName();
    }

    /** Reads the settings; fails if they contradict one another. */
    public static DriverSettings of(Config config) {
        DriverSettings settings = new DriverSettings(
                config.get(HEARTBEAT),
                config.get(ELECTION),
                config.get(SNAPSHOT_COUNT),
                config.get(CATCH_UP),
                config.get(CATCH_UP_BYTES),
                config.get(PENDING_BYTES_MAX));
        if (5 * settings.heartbeatMilliseconds > settings.electionMilliseconds) {
            throw new ComponentException("--election-timeout[" + settings.electionMilliseconds
                    + "ms] should be at least as 5 times as --heartbeat-interval["
                    + settings.heartbeatMilliseconds + "ms]");
        }
        return settings;
    }

    int electionTicks() {
        return Math.toIntExact(electionMilliseconds / heartbeatMilliseconds);
    }
}
