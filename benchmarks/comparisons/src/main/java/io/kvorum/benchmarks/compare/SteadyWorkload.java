package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.http.HttpDriver;
import io.kvorum.benchmarks.http.HttpRequests;
import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.KeepAliveDriver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.WatchDriver;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.util.List;

/**
 * A load that running servers are put under in turn, for some seconds each.
 *
 * @param name as it is asked for and reported
 * @param forEmptyCalls whether a server that only answers empty puts and gets can do it
 * @param load puts a server under it
 */
record SteadyWorkload(String name, boolean forEmptyCalls, Load load) {
    /** Puts a server under load for so many seconds. */
    interface Load {
        Measurement on(MeasuredServer server, double seconds) throws InterruptedException;
    }

    /**
     * All there are.
     *
     * @param keys that puts are spread over
     * @param leaderOnly whether clients talk to the leader alone
     */
    static List<SteadyWorkload> all(long keys, boolean leaderOnly) {
        return List.of(
                closed("put1", Workload.puts(1, 1, keys), leaderOnly),
                closed("put300", Workload.puts(300, 30, keys), leaderOnly),
                closed("put1000", Workload.puts(1000, 100, keys), leaderOnly),
                closed("get1000", Workload.gets(false, 1000, 100), leaderOnly),
                closed("serializable1000", Workload.gets(true, 1000, 100), leaderOnly),
                new SteadyWorkload("range10000", false, calls(Workload.ranges(8, 4), leaderOnly)),
                new SteadyWorkload("watch1000", false, watch(1_000, 10, 200)),
                new SteadyWorkload("watch10000", false, watch(10_000, 100, 10)),
                new SteadyWorkload("keepalive", false, (server, seconds) -> keepAlive(server, Long.MAX_VALUE, seconds)),
                new SteadyWorkload("txn1000", false, calls(Workload.transactions(1000, 100, keys), leaderOnly)),
                new SteadyWorkload("gateway-put200", false, http(HttpRequests.gatewayPuts(keys))),
                new SteadyWorkload("gateway-range200", false, http(HttpRequests.gatewayRanges())),
                new SteadyWorkload("v2-set200", false, http(HttpRequests.v2Sets(keys))),
                new SteadyWorkload("v2-get200", false, http(HttpRequests.v2Gets())));
    }

    private static SteadyWorkload closed(String name, Workload workload, boolean leaderOnly) {
        return new SteadyWorkload(name, true, calls(workload, leaderOnly));
    }

    private static Load calls(Workload workload, boolean leaderOnly) {
        int count = workload.connections();
        return (server, seconds) -> {
            try (LoadConnections connections = leaderOnly ? server.connectToLeader(count) : server.connect(count)) {
                return new Driver(connections, server.pids()).closedLoop(workload, Long.MAX_VALUE, seconds);
            }
        };
    }

    /** 200 connections to one member. */
    private static Load http(HttpRequests requests) {
        return (server, seconds) ->
                new HttpDriver(server.members().get(0).address(), server.pids()).closedLoop(requests, 200, seconds);
    }

    static Load watch(int watchers, int streams, double putsPerSecond) {
        return (server, seconds) -> {
            try (LoadConnections connections = server.connect(Math.min(streams, 10) + 1)) {
                return new WatchDriver(connections, server.pids()).run(watchers, streams, putsPerSecond, seconds);
            }
        };
    }

    static Measurement keepAlive(MeasuredServer server, long renewals, double seconds) throws InterruptedException {
        try (LoadConnections connections = server.connect(100)) {
            return new KeepAliveDriver(connections, server.pids()).run(100, renewals, seconds);
        }
    }
}
