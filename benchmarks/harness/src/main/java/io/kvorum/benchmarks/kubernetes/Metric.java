package io.kvorum.benchmarks.kubernetes;

import io.kvorum.benchmarks.result.Bound;
import io.kvorum.benchmarks.result.Table;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A row of the report, with Kvorum's target for it. Relative targets are multiples of etcd's figure. */
enum Metric {
    LOAD_RATE("initial load, pods/s", 0, Bound.atLeastTimes(1.5)),
    WARM_LOAD_RATE("load of a warm member, pods/s", 0),
    POD_RATE("pod updates/s", 0, Bound.atLeastTimes(2)),
    LEASE_RATE("node lease updates/s", 0, Bound.atLeastTimes(2)),
    WRITE_P99("write p99, ms", 1),
    SLOWEST_WRITE("slowest write, ms", 0),
    GET_P50("GET from the watch cache, p50, ms", 1, Bound.atMostTimes(0.7)),
    GET_P99("GET from the watch cache, p99, ms", 1, Bound.atMostTimes(0.7)),
    GET_TIMEOUTS("GETs that timed out after " + CachedGets.TIMEOUT_SECONDS + " s", 0),
    SLOWEST_LIST("slowest paged list of all pods, s", 2, Bound.atMostTimes(0.5)),
    SLOWEST_STREAM("slowest streamed list of all pods, s", 2),
    SLOWEST_SCAN("slowest keys-only scan, s", 2),
    LISTS("completed lists", 0),
    WRITE_AMPLIFICATION("bytes written to disk per byte of data", 2, Bound.atMost(2.4)),
    UPDATE_AMPLIFICATION("the same during the updates only", 2),
    DISK("size on disk, MiB", 0, Bound.atMostTimes(0.65)),
    DISK_GROWTH("peak size on disk, last third of the run / middle third", 2, Bound.atMost(1.05)),
    BACKLOG("events the watchers were behind at the end", 0),
    BACKLOG_SECONDS("the same in seconds of writes", 2, Bound.atMost(1)),
    RESIDENT("resident memory, MiB", 0, Bound.atMostTimes(0.4)),
    EVENTS("events created", 0),
    EXPIRED_EVENTS("events expired", 0),
    COMPACTIONS("compactions", 0),
    COMPACTION_SECONDS("mean duration of a compaction, s", 2),
    RATE_COMPACTING("writes/s during compactions", 0),
    RATE_NOT_COMPACTING("writes/s outside compactions", 0),
    COMPACTION_COST("write rate lost to compactions, %", 1, Bound.atMost(10)),
    LONGEST_PAUSE("longest JVM pause, ms", 0, Bound.atMost(200)),
    RESTART_AFTER_KILL("restart after a kill, s", 1, Bound.atMost(10)),
    RESTART("restart after a stop, s", 1, Bound.atMost(10)),
    CLUSTER_LOAD("three members, one of them down: load, pods/s", 0, Bound.atLeastTimes(1.2)),
    CATCH_UP("three members: a follower catches up in, s", 1, Bound.atMostTimes(1)),
    CATCH_UP_P99("put p99 meanwhile, ms", 1, Bound.atMostTimes(1)),
    CATCH_UP_SNAPSHOTS("snapshots sent to the follower", 0),
    FAILED_REQUESTS("requests that timed out or were refused", 0),
    SERVER_CPU("CPU of the server during the updates, cores", 2),
    SERVER_CPU_PER_WRITE("CPU time of the server per write, µs", 0),
    COMPILERS("share of its JIT compilers, %", 0),
    GENERATOR_CPU("CPU of the load generator, cores", 2),
    GENERATOR_CPU_PER_WRITE("CPU time of the load generator per write, µs", 0);

    private final String title;
    private final int decimals;

    @SuppressWarnings("ImmutableEnumChecker") // A record of primitives.
    private final @Nullable Bound goal;

    Metric(String title, int decimals) {
        this(title, decimals, null);
    }

    Metric(String title, int decimals, @Nullable Bound goal) {
        this.title = title;
        this.decimals = decimals;
        this.goal = goal;
    }

    String title() {
        return title;
    }

    String format(double value) {
        return Table.number(value, decimals);
    }

    Optional<Bound> goal() {
        return Optional.ofNullable(goal);
    }
}
