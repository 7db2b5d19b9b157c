package io.kvorum.simulation.measure;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.simulation.measure.Comparison.Row;
import io.kvorum.simulation.measure.MeasuredCluster.Counts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.DoubleStream;

/** Measures a healthy cluster with one request at a time, so that none is batched or queued. */
final class SteadyState {
    static final PutRequest PUT = PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("key"))
            .setValue(ByteString.copyFrom(new byte[256]))
            .build();
    private static final RangeRequest READ =
            RangeRequest.newBuilder().setKey(PUT.getKey()).build();
    private static final int REQUESTS = 25;
    /** Long enough for a write to reach every member, and out of step with heartbeats. */
    private static final Duration INTERVAL = Duration.ofMillis(1_204);

    private SteadyState() {}

    static List<Row> measure(Scenario scenario, MeasuredCluster cluster) {
        List<Row> rows = new ArrayList<>();
        for (Message request : List.of(PUT, READ)) {
            for (String site : scenario.sites()) {
                int member = scenario.membersIn(site).get(0);
                String name = (request.equals(PUT) ? "commit" : "read") + " latency in " + site
                        + (member == 0 ? ", at the leader" : "");
                rows.add(Row.median(name, "ms", latencies(cluster, member, request)));
            }
        }
        Counts busy = cluster.count(() -> latencies(cluster, 0, PUT));
        Counts idle = cluster.count(() -> cluster.simulation.runFor(Duration.ofNanos(busy.nanoseconds())));
        rows.add(Row.of("messages per write", "", (busy.messages() - idle.messages()) / (double) REQUESTS));
        rows.add(Row.of("bytes per write", "", (busy.bytes() - idle.bytes()) / (double) REQUESTS));
        rows.add(Row.of("syncs per write", "", (busy.syncs() - idle.syncs()) / (double) REQUESTS));
        rows.add(Row.of("idle messages per second", "", idle.messages() * 1e9 / idle.nanoseconds()));
        return rows;
    }

    private static DoubleStream latencies(MeasuredCluster cluster, int member, Message request) {
        DoubleStream.Builder milliseconds = DoubleStream.builder();
        for (int i = 0; i < REQUESTS; i++) {
            long start = cluster.simulation.nanoseconds();
            CompletableFuture<Object> response = new CompletableFuture<>();
            cluster.nodes
                    .get(member)
                    .services()
                    .call(
                            RequestContext.background(Runnable::run),
                            request,
                            Reply.of(response::complete, failure -> {}));
            cluster.await(response::isDone, "a request to member " + (member + 1) + " did not succeed");
            long latency = cluster.simulation.nanoseconds() - start;
            milliseconds.add(latency / 1e6);
            cluster.simulation.runFor(INTERVAL.minusNanos(latency % INTERVAL.toNanos()));
            if (!cluster.leader().equals(Optional.of(0))) {
                throw new IllegalStateException("member 1 lost its leadership without a fault; reduce the latencies");
            }
        }
        return milliseconds.build();
    }
}
