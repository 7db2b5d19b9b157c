package io.kvorum.benchmarks.compare;

import static io.kvorum.benchmarks.compare.Figure.CPU;
import static io.kvorum.benchmarks.compare.Figure.FIRST_PUT;
import static io.kvorum.benchmarks.compare.Figure.IDLE;
import static io.kvorum.benchmarks.compare.Figure.P50;
import static io.kvorum.benchmarks.compare.Figure.P99;
import static io.kvorum.benchmarks.compare.Figure.P99_GROWN;
import static io.kvorum.benchmarks.compare.Figure.RATE;
import static io.kvorum.benchmarks.compare.Figure.RATE_KEPT;
import static io.kvorum.benchmarks.compare.Figure.RESIDENT;
import static io.kvorum.benchmarks.compare.Figure.SLOWEST;
import static io.kvorum.benchmarks.compare.Figure.STREAMED;
import static io.kvorum.benchmarks.compare.Figure.TAKEN;

import java.util.List;
import java.util.Locale;

/**
 * What a figure of the first server is to reach.
 *
 * <p>Some goals need a look at two tables, so no run judges them: a put takes at most 2.5 times the CPU of an empty call and
 * a linearizable read 1.7 times; a failover takes at most 1.5 election timeouts; while a member catches up by a snapshot, the
 * p99 of puts at most doubles; TLS costs at most 35 % of the rate, users at most 10 %.
 *
 * @param workload the one that shows it
 * @param bound the least or the most that is wanted
 * @param compared whether the bound is a multiple of another server's figure in the same run
 */
record Goal(String workload, Figure figure, Sense sense, double bound, boolean compared) {
    private static final int JAVA_WITH_QUICK_STARTS = 25;

    /** Two short measurements of one server differ by about a tenth. */
    private static final double SAME_RATE = 0.9;

    enum Sense {
        AT_LEAST,
        AT_MOST
    }

    /**
     * Those for servers of so many members.
     *
     * @param java the release that the first server runs on
     */
    static List<Goal> of(int members, int java) {
        boolean quickStart = java >= JAVA_WITH_QUICK_STARTS;
        return members > 1
                ? List.of(
                        atMostTimes(1.0, "put1", P50),
                        atMostTimes(1.3, "put1", P99),
                        atMostTimes(1.2, "put1", CPU),
                        atLeastTimes(1.4, "put300", RATE),
                        atMostTimes(1.5, YoungServer.row("put1"), CPU))
                : List.of(
                        atLeastTimes(0.8, FirstMinutes.FIRST_PUTS, RATE),
                        atMostTimes(4.0, FirstMinutes.FIRST_PUTS, SLOWEST),
                        atLeastTimes(1.6, FirstMinutes.SECOND_PUTS, RATE),
                        atLeastTimes(1.0, FirstMinutes.ONE_CLIENT, RATE),
                        atLeastTimes(1.0, FirstMinutes.KEEP_ALIVES, RATE),
                        atLeastTimes(1.4, FirstMinutes.CLUSTER_PUTS, RATE),
                        atMostTimes(2.0, FirstMinutes.CLUSTER_PUTS, FIRST_PUT),
                        atLeastTimes(0.8, FirstMinutes.CLUSTER_ONE_CLIENT, RATE),
                        atMostTimes(1.2, "put1", P99),
                        atMostTimes(1.0, "put1", CPU),
                        atLeastTimes(1.6, "put1000", RATE),
                        atLeastTimes(1.6, "get1000", RATE),
                        atLeastTimes(1.0, "keepalive", RATE),
                        atMostTimes(1.0, "watch1000", P50),
                        atMostTimes(1.0, "watch1000", P99),
                        atLeastTimes(2.0, "gateway-put200", RATE),
                        atMostTimes(0.5, "gateway-put200", P99),
                        atLeastTimes(2.0, "gateway-range200", RATE),
                        atMostTimes(0.5, "gateway-range200", P99),
                        atLeastTimes(1.3, "v2-set200", RATE),
                        atLeastTimes(2.0, "v2-get200", RATE),
                        atMost(quickStart ? 1.0 : 1.5, "cold", FIRST_PUT),
                        atMost(170, "cold", IDLE),
                        atLeastTimes(1.0, "cold", RATE),
                        atMostTimes(3.0, "cold", P99),
                        atMostTimes(3.0, "cold", SLOWEST),
                        atLeastTimes(0.7, ColdStart.AT_ONCE, RATE),
                        atMostTimes(4.0, ColdStart.AT_ONCE, P99),
                        atMostTimes(10.0, ColdStart.AT_ONCE, SLOWEST),
                        atMostTimes(1.5, YoungServer.row("put1"), CPU),
                        atLeastTimes(0.9, YoungServer.row("get1000"), RATE),
                        atLeastTimes(0.9, YoungServer.row("txn1000"), RATE),
                        atLeastTimes(0.9, YoungServer.row("keepalive"), RATE),
                        atLeastTimes(0.9, YoungServer.row("watch1000"), RATE),
                        atMost(170, Footprint.IDLE, RESIDENT),
                        atMost(230, Footprint.AFTER_PUTS, RESIDENT),
                        atMost(300, Footprint.MANY_KEYS, RESIDENT),
                        atLeast(SAME_RATE, "put1000, 5,000,000 keys", Figure.RATE_GROWN),
                        atLeast(SAME_RATE, "put1000, 50,000,000 keys", Figure.RATE_GROWN),
                        atMost(5, "member, 5,000,000 keys", Figure.RESTART),
                        atMost(5, "member, 50,000,000 keys", Figure.RESTART),
                        atMostTimes(1.0, "hashkv", TAKEN),
                        atLeast(100, "snapshot", STREAMED),
                        atLeast(0.5, "snapshot", RATE_KEPT),
                        atMost(3.0, "defrag", P99_GROWN));
    }

    private static Goal atMost(double bound, String workload, Figure figure) {
        return new Goal(workload, figure, Sense.AT_MOST, bound, false);
    }

    private static Goal atLeast(double bound, String workload, Figure figure) {
        return new Goal(workload, figure, Sense.AT_LEAST, bound, false);
    }

    private static Goal atMostTimes(double bound, String workload, Figure figure) {
        return new Goal(workload, figure, Sense.AT_MOST, bound, true);
    }

    private static Goal atLeastTimes(double bound, String workload, Figure figure) {
        return new Goal(workload, figure, Sense.AT_LEAST, bound, true);
    }

    boolean isMetBy(double reached) {
        return sense == Sense.AT_LEAST ? reached >= bound : reached <= bound;
    }

    /** The bound in words, as {@code at most 1.2}. */
    String wanted() {
        return String.format(Locale.ROOT, sense == Sense.AT_LEAST ? "at least %s" : "at most %s", bound);
    }
}
