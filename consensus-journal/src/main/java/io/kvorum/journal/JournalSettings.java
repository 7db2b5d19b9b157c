package io.kvorum.journal;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.time.Duration;
import java.util.List;

/**
 * Settings of the algorithm, for any kind of journal.
 *
 * @param leaderTimeoutNanos time without a heartbeat of the leader after which another member campaigns
 * @param snapshotBytes bytes of entries after which the leader stores a snapshot
 * @param keptEntries entries that are retained although a snapshot includes them
 * @param keptBytes upper bound on the size of those entries
 * @param acceptedLosses {@linkplain Position#id ids} of entries whose loss the operator has accepted
 */
record JournalSettings(
        long leaderTimeoutNanos, long snapshotBytes, long keptEntries, long keptBytes, List<String> acceptedLosses) {
    private static final ConfigKey<Duration> LEADER_TIMEOUT = ConfigKey.duration(
                    "leader-timeout",
                    Duration.ofSeconds(3),
                    "Time without a heartbeat from the leader after which another member takes over.")
            .withCheck(
                    value -> value.compareTo(Duration.ofMillis(100)) >= 0 && value.compareTo(Duration.ofHours(1)) <= 0,
                    "must be between 100ms and 1h");
    private static final ConfigKey<Long> SNAPSHOT_BYTES = ConfigKey.bytes(
            "snapshot-bytes",
            64L << 20,
            1L << 10,
            1L << 40,
            "The leader stores a snapshot after this many bytes of entries, or after the size of the last snapshot if that is larger.");
    private static final ConfigKey<Long> KEPT_ENTRIES = ConfigKey.number(
            "kept-entries",
            10_000,
            0,
            1_000_000_000,
            "Number of entries to retain before the newest snapshot, so that slow members need not install it.");
    private static final ConfigKey<Long> KEPT_BYTES = ConfigKey.bytes(
            "kept-bytes",
            64L << 20,
            0,
            1L << 40,
            "Maximum total size of the entries retained before the newest snapshot.");
    private static final ConfigKey<String> ACCEPT_DATA_LOSS = ConfigKey.text(
            "accept-data-loss",
            "",
            "Lets the member start although the database has lost entries that it applied. Takes the id from the error message, or a"
                    + " comma-separated list of ids. An id applies to that one loss only.");

    static final List<ConfigKey<?>> KEYS =
            List.of(LEADER_TIMEOUT, SNAPSHOT_BYTES, KEPT_ENTRIES, KEPT_BYTES, ACCEPT_DATA_LOSS);

    static JournalSettings of(Config config) {
        return new JournalSettings(
                config.get(LEADER_TIMEOUT).toNanos(),
                config.get(SNAPSHOT_BYTES),
                config.get(KEPT_ENTRIES),
                config.get(KEPT_BYTES),
                List.of(config.get(ACCEPT_DATA_LOSS).trim().split("\\s*,\\s*")));
    }

    /** How often the leader sends a heartbeat, and followers poll. */
    Duration beatInterval() {
        return Duration.ofNanos(leaderTimeoutNanos / 4);
    }
}
