package io.kvorum.benchmarks.compare;

import static io.kvorum.benchmarks.result.Bound.atLeast;
import static io.kvorum.benchmarks.result.Bound.atLeastTimes;
import static io.kvorum.benchmarks.result.Bound.atMost;
import static io.kvorum.benchmarks.result.Bound.atMostTimes;
import static io.kvorum.benchmarks.result.Figure.CPU;
import static io.kvorum.benchmarks.result.Figure.FIRST_PUT;
import static io.kvorum.benchmarks.result.Figure.IDLE;
import static io.kvorum.benchmarks.result.Figure.P50;
import static io.kvorum.benchmarks.result.Figure.P99;
import static io.kvorum.benchmarks.result.Figure.P99_GROWN;
import static io.kvorum.benchmarks.result.Figure.RATE;
import static io.kvorum.benchmarks.result.Figure.RATE_KEPT;
import static io.kvorum.benchmarks.result.Figure.RESIDENT;
import static io.kvorum.benchmarks.result.Figure.SLOWEST;
import static io.kvorum.benchmarks.result.Figure.STREAMED;
import static io.kvorum.benchmarks.result.Figure.TAKEN;

import io.kvorum.benchmarks.compare.FirstMinutes.Scenario;
import io.kvorum.benchmarks.result.Bound;
import io.kvorum.benchmarks.result.Figure;
import java.util.List;

/**
 * What a figure of the first server is to reach.
 *
 * <p>Some goals need a look at two tables, so no run judges them: a put takes at most 2.5 times the CPU of an empty call and
 * a linearizable read 1.7 times; a failover takes at most 1.5 election timeouts; while a member catches up by a snapshot, the
 * p99 of puts at most doubles; TLS costs at most 35 % of the rate, users at most 10 %.
 *
 * @param workload the one that shows it
 */
record Goal(String workload, Figure figure, Bound bound) {
    private static final int JAVA_WITH_QUICK_STARTS = 25;

    /** Two short measurements of one server differ by about a tenth. */
    private static final double SAME_RATE = 0.9;

    /**
     * Those for servers of so many members.
     *
     * @param java the release that the first server runs on
     */
    static List<Goal> of(int members, int java) {
        boolean quickStart = java >= JAVA_WITH_QUICK_STARTS;
        return members > 1
                ? List.of(
                        new Goal("put1", P50, atMostTimes(1.0)),
                        new Goal("put1", P99, atMostTimes(1.3)),
                        new Goal("put1", CPU, atMostTimes(1.2)),
                        new Goal("put300", RATE, atLeastTimes(1.4)),
                        new Goal(YoungServer.row("put1"), CPU, atMostTimes(1.5)))
                : List.of(
                        new Goal(Scenario.FIRST_PUTS.title, RATE, atLeastTimes(0.8)),
                        new Goal(Scenario.FIRST_PUTS.title, SLOWEST, atMostTimes(4.0)),
                        new Goal(Scenario.SECOND_PUTS.title, RATE, atLeastTimes(1.8)),
                        new Goal(Scenario.WATCHES.title, P50, atMostTimes(0.8)),
                        new Goal(Scenario.WATCHES.title, P99, atMostTimes(1.0)),
                        new Goal(Scenario.ONE_CLIENT.title, RATE, atLeastTimes(1.0)),
                        new Goal(Scenario.KEEP_ALIVES.title, RATE, atLeastTimes(1.0)),
                        new Goal(Scenario.CLUSTER_PUTS.title, RATE, atLeastTimes(1.4)),
                        new Goal(Scenario.CLUSTER_PUTS.title, FIRST_PUT, atMostTimes(2.0)),
                        new Goal(Scenario.CLUSTER_ONE_CLIENT.title, RATE, atLeastTimes(0.8)),
                        new Goal("put1", P99, atMostTimes(1.2)),
                        new Goal("put1", CPU, atMostTimes(1.0)),
                        new Goal("put1000", RATE, atLeastTimes(1.6)),
                        new Goal("get1000", RATE, atLeastTimes(1.6)),
                        new Goal("keepalive", RATE, atLeastTimes(1.0)),
                        new Goal("watch1000", P50, atMostTimes(1.0)),
                        new Goal("watch1000", P99, atMostTimes(1.0)),
                        new Goal("gateway-put200", RATE, atLeastTimes(2.0)),
                        new Goal("gateway-put200", P99, atMostTimes(0.5)),
                        new Goal("gateway-range200", RATE, atLeastTimes(2.0)),
                        new Goal("gateway-range200", P99, atMostTimes(0.5)),
                        new Goal("v2-set200", RATE, atLeastTimes(1.3)),
                        new Goal("v2-get200", RATE, atLeastTimes(2.0)),
                        new Goal("cold", FIRST_PUT, atMost(quickStart ? 1.0 : 1.5)),
                        new Goal("cold", IDLE, atMost(170)),
                        new Goal("cold", RATE, atLeastTimes(1.0)),
                        new Goal("cold", P99, atMostTimes(3.0)),
                        new Goal("cold", SLOWEST, atMostTimes(3.0)),
                        new Goal(ColdStart.AT_ONCE, RATE, atLeastTimes(0.7)),
                        new Goal(ColdStart.AT_ONCE, P99, atMostTimes(4.0)),
                        new Goal(ColdStart.AT_ONCE, SLOWEST, atMostTimes(10.0)),
                        new Goal(YoungServer.row("put1"), CPU, atMostTimes(1.5)),
                        new Goal(YoungServer.row("get1000"), RATE, atLeastTimes(0.9)),
                        new Goal(YoungServer.row("txn1000"), RATE, atLeastTimes(0.9)),
                        new Goal(YoungServer.row("keepalive"), RATE, atLeastTimes(0.9)),
                        new Goal(YoungServer.row("watch1000"), RATE, atLeastTimes(0.9)),
                        new Goal(Footprint.IDLE, RESIDENT, atMost(170)),
                        new Goal(Footprint.AFTER_PUTS, RESIDENT, atMost(230)),
                        new Goal(Footprint.MANY_KEYS, RESIDENT, atMost(300)),
                        new Goal("put1000, 5,000,000 keys", Figure.RATE_GROWN, atLeast(SAME_RATE)),
                        new Goal("put1000, 50,000,000 keys", Figure.RATE_GROWN, atLeast(SAME_RATE)),
                        new Goal("member, 5,000,000 keys", Figure.RESTART, atMost(5)),
                        new Goal("member, 50,000,000 keys", Figure.RESTART, atMost(5)),
                        new Goal("hashkv", TAKEN, atMostTimes(1.0)),
                        new Goal("snapshot", STREAMED, atLeast(100)),
                        new Goal("snapshot", RATE_KEPT, atLeast(0.5)),
                        new Goal("defrag", P99_GROWN, atMost(3.0)));
    }

    static List<Goal> ofSettledClusters() {
        return List.of(
                new Goal(SettledClusters.NEAR_READS, P50, atMostTimes(0.6)),
                new Goal(SettledClusters.FAR_READS, P50, atMostTimes(0.6)),
                new Goal(SettledClusters.PACED_PUTS, P99, atMostTimes(1.0)),
                new Goal(SettledClusters.PUTS, RATE, atLeastTimes(2.0)),
                new Goal(SettledClusters.TLS_PUTS, RATE, atLeastTimes(2.0)),
                new Goal(SettledClusters.KEEP_ALIVES, RATE, atLeastTimes(1.0)),
                new Goal(SettledClusters.WATCHES, P50, atMostTimes(1.0)));
    }

    /** The bound in words, as {@code at most 1.2}. */
    String wanted() {
        return (bound.minimum() ? "at least " : "at most ") + bound.value();
    }
}
