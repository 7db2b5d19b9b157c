package io.kvorum.server.config.setting;

import static io.kvorum.server.config.setting.SettingGroup.TUNING;

import io.kvorum.spi.config.ConfigKey;
import java.time.Duration;
import java.util.List;

/** Settings of features and tuning (sections 2.6 and 2.8 of the contract). */
public final class TuningSettings {
    public static final ConfigKey<Long> COMPACTION_BATCH_LIMIT = Keys.signed(
                    "compaction-batch-limit",
                    0,
                    "Maximum number of revisions removed in one compaction batch; 0 means 1000.")
            .withReplacement(
                    limit -> Math.max(0, Math.min(limit, 1_000_000)), "0 means 1000, and the maximum is 1000000");
    public static final ConfigKey<Duration> COMPACTION_SLEEP_INTERVAL = ConfigKey.duration(
                    "compaction-sleep-interval", Duration.ZERO, "Pause between two compaction batches; 0 means 10ms.")
            .withReplacement(pause -> pause.isNegative() ? Duration.ofNanos(1) : pause, "that is the minimum pause");
    public static final ConfigKey<Duration> WATCH_PROGRESS_NOTIFY_INTERVAL = ConfigKey.duration(
                    "watch-progress-notify-interval",
                    Duration.ZERO,
                    "Interval between progress notifications of a watch, at least 100ms; 0 means 10m.")
            .withReplacement(TuningSettings::progressInterval, "0s means 10m, and the minimum is 100ms");
    public static final ConfigKey<Duration> COMPACT_HASH_CHECK_TIME = Keys.seconds(
            "compact-hash-check-time",
            60,
            "Interval between comparisons of the members' compaction hashes. Requires the feature gate CompactHashCheck.");
    public static final ConfigKey<Duration> CORRUPT_CHECK_TIME = ConfigKey.duration(
                    "corrupt-check-time",
                    Duration.ZERO,
                    "Interval between corruption checks, which compare the members' hashes; 0 disables them. A"
                            + " member that differs gets a CORRUPT alarm.")
            .withCheck(value -> !value.isNegative(), "must not be negative");
    public static final ConfigKey<Duration> DOWNGRADE_CHECK_TIME = Keys.seconds(
                    "downgrade-check-time", 5, "Interval between checks whether a downgrade has finished.")
            .withReplacement(
                    time -> Keys.isNone(time) ? Duration.ofSeconds(5) : time,
                    "the check cannot be disabled; a downgrade finishes when all members run the older release");
    public static final ConfigKey<FeatureGates> FEATURE_GATES = ConfigKey.of(
            "feature-gates",
            "gates",
            FeatureGates.USUAL,
            "Feature gates, as comma-separated name=true or name=false pairs. A warning lists gates that"
                    + " have no effect in Kvorum.",
            FeatureGates::parse);

    public static final ConfigKey<Long> MAX_LEARNERS = Keys.upTo(
            "max-learners",
            1,
            Integer.MAX_VALUE,
            "Maximum number of learners in the cluster; --auto-rejoin can exceed it.");

    private TuningSettings() {}

    private static Duration progressInterval(Duration given) {
        Duration least = Duration.ofMillis(100);
        if (given.isNegative()) {
            return Duration.ZERO;
        }
        return given.isZero() || given.compareTo(least) >= 0 ? given : least;
    }

    static List<Setting> all() {
        return List.of(
                Setting.active(TUNING, CORRUPT_CHECK_TIME),
                Setting.active(TUNING, COMPACT_HASH_CHECK_TIME),
                Setting.active(TUNING, COMPACTION_BATCH_LIMIT),
                Setting.active(TUNING, COMPACTION_SLEEP_INTERVAL),
                Setting.active(TUNING, WATCH_PROGRESS_NOTIFY_INTERVAL),
                Setting.ignored(
                        TUNING,
                        Keys.unsigned(
                                "bootstrap-defrag-threshold-megabytes",
                                0,
                                "Defragments at startup if that frees at least this many megabytes."),
                        "Kvorum reclaims space while it runs"),
                Setting.active(TUNING, MAX_LEARNERS),
                Setting.active(TUNING, DOWNGRADE_CHECK_TIME),
                Setting.active(TUNING, FEATURE_GATES));
    }
}
