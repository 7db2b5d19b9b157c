package io.kvorum.benchmarks.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Sends puts to several members in turn at a fixed rate, without waiting for responses or retrying, and records each put.  */
public final class PutTimeline {
    private static final long INTERVAL_MILLIS = 5;

    /** The default of etcdctl. */
    private static final long TIMEOUT_SECONDS = 5;

    /** A completed put. Times are in milliseconds since the start of the timeline. */
    public record Put(double sent, double completed, boolean succeeded) {
        public double latency() {
            return completed - sent;
        }
    }

    private final Workload workload = Workload.puts(1, 1, 1_000);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<CompletableFuture<Put>> puts = new ArrayList<>();
    private final LoadConnections connections;
    private final long start;
    private volatile CompletableFuture<Put> nextSuccess = new CompletableFuture<>();

    /** Connects, and sends puts until {@link #stop}. */
    public PutTimeline(List<ClientAddress> members) {
        connections = new LoadConnections(members, members.size());
        for (int member = 0; member < members.size(); member++) {
            new BlockingClient(connections.of(member), 60).status();
        }
        start = System.nanoTime();
        timer.scheduleAtFixedRate(this::send, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Milliseconds since the start. */
    public double now() {
        return (System.nanoTime() - start) / 1e6;
    }

    /** The first put to succeed among those that are sent from now on. */
    public CompletableFuture<Put> nextSuccess() {
        nextSuccess = new CompletableFuture<>();
        return nextSuccess;
    }

    private synchronized void send() {
        if (timer.isShutdown()) {
            return;
        }
        CompletableFuture<Put> success = nextSuccess;
        double sent = now();
        BlockingClient client = new BlockingClient(connections.of(puts.size()), TIMEOUT_SECONDS);
        puts.add(client.start(workload.method(), workload.request().apply(puts.size()))
                .handle((response, failure) -> {
                    Put put = new Put(sent, now(), failure == null);
                    if (put.succeeded()) {
                        success.complete(put);
                    }
                    return put;
                }));
    }

    /** Stops sending. The result has all puts in the order of sending, once they have completed and the connections are closed. */
    public synchronized CompletableFuture<List<Put>> stop() {
        timer.shutdown();
        return CompletableFuture.allOf(puts.toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(completed -> {
                    connections.close();
                    return puts.stream().map(CompletableFuture::join).toList();
                });
    }
}
