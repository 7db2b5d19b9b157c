package io.kvorum.benchmarks.kubernetes;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A row of the report, with Kvorum's target for it. */
enum Metric {
    LOAD_RATE("initial load, pods/s", 0, Goal.atLeastTimesEtcd(1.5)),
    POD_RATE("pod updates/s", 0, Goal.atLeastTimesEtcd(2)),
    LEASE_RATE("node lease updates/s", 0, Goal.atLeastTimesEtcd(2)),
    WRITE_P99("write p99, ms", 1),
    SLOWEST_LIST("slowest paged list of all pods, s", 2, Goal.atMostTimesEtcd(0.5)),
    SLOWEST_STREAM("slowest streamed list of all pods, s", 2),
    SLOWEST_SCAN("slowest keys-only scan, s", 2),
    LISTS("completed lists", 0),
    WRITE_AMPLIFICATION("bytes written to disk per byte of data", 2, Goal.atMost(2.4)),
    UPDATE_AMPLIFICATION("the same during the updates only", 2),
    DISK("size on disk, MiB", 0, Goal.atMostTimesEtcd(0.65)),
    DISK_GROWTH("peak size on disk, last third of the run / middle third", 2, Goal.atMost(1.05)),
    BACKLOG("events the watchers were behind at the end", 0),
    BACKLOG_SECONDS("the same in seconds of writes", 2, Goal.atMost(1)),
    RESIDENT("resident memory, MiB", 0, Goal.atMostTimesEtcd(0.4)),
    EVENTS("events created", 0),
    EXPIRED_EVENTS("events expired", 0),
    COMPACTIONS("compactions", 0),
    COMPACTION_SECONDS("mean duration of a compaction, s", 2),
    RATE_COMPACTING("writes/s during compactions", 0),
    RATE_NOT_COMPACTING("writes/s outside compactions", 0),
    COMPACTION_COST("write rate lost to compactions, %", 1, Goal.atMost(10)),
    LONGEST_PAUSE("longest JVM pause, ms", 0, Goal.atMost(200)),
    RESTART_AFTER_KILL("restart after a kill, s", 1, Goal.atMost(10)),
    RESTART("restart after a stop, s", 1, Goal.atMost(10)),
    CATCH_UP("three members: a follower catches up in, s", 1, Goal.atMostTimesEtcd(1)),
    CATCH_UP_P99("put p99 meanwhile, ms", 1, Goal.atMostTimesEtcd(1)),
    CATCH_UP_SNAPSHOTS("snapshots sent to the follower", 0),
    FAILED_REQUESTS("requests that timed out or were refused", 0),
    SERVER_CPU("CPU of the server during the updates, cores", 2),
    GENERATOR_CPU("CPU of the load generator, cores", 2);

    /** @param relative whether the bound is a multiple of etcd's figure in the same run */
    record Goal(boolean minimum, double bound, boolean relative) {
        static Goal atMost(double bound) {
            return new Goal(false, bound, false);
        }

        static Goal atMostTimesEtcd(double bound) {
            return new Goal(false, bound, true);
        }

        static Goal atLeastTimesEtcd(double bound) {
            return new Goal(true, bound, true);
        }

        boolean isMetBy(double value) {
            return minimum ? value >= bound : value <= bound;
        }

        String describe() {
            return (minimum ? "≥ " : "≤ ") + String.valueOf(bound).replaceFirst("\\.0$", "") + (relative ? " ×" : "");
        }
    }

    private final String title;
    private final int decimals;

    @SuppressWarnings("ImmutableEnumChecker") // A record of primitives.
    private final @Nullable Goal goal;

    Metric(String title, int decimals) {
        this(title, decimals, null);
    }

    Metric(String title, int decimals, @Nullable Goal goal) {
        this.title = title;
        this.decimals = decimals;
        this.goal = goal;
    }

    String title() {
        return title;
    }

    String format(double value) {
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }

    Optional<Goal> goal() {
        return Optional.ofNullable(goal);
    }
}
