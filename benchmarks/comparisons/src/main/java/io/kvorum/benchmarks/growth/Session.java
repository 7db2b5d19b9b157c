package io.kvorum.benchmarks.growth;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Workload;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;

/** One run of an operation on one server: its connections, its own range of keys, and its stopwatch. */
public final class Session implements AutoCloseable {
    static final long TIMEOUT_SECONDS = 120;

    private static final int CONNECTIONS = 10;
    private static final int CALLS_IN_FLIGHT = 100;
    private static final AtomicInteger SESSIONS = new AtomicInteger();

    private final String prefix = "growth/" + SESSIONS.incrementAndGet();
    private final IntFunction<LoadConnections> connector;
    private final LoadConnections connections;
    private final Stopwatch stopwatch;

    /** Connects; the connector opens a given number of connections to the server. */
    public Session(IntFunction<LoadConnections> connector, Stopwatch stopwatch) throws InterruptedException {
        this.connector = connector;
        this.connections = connector.apply(CONNECTIONS);
        this.stopwatch = stopwatch;
        forEach(CONNECTIONS, n -> client(n).start("KV/Range", allKeys().build(), RangeResponse.parser()));
    }

    Stopwatch stopwatch() {
        return stopwatch;
    }

    /** Further connections, which the caller closes. */
    LoadConnections connect(int count) {
        return connector.apply(count);
    }

    BlockingClient client(int number) {
        return new BlockingClient(connections.of(number), TIMEOUT_SECONDS);
    }

    /** Keys sort by their numbers, and all begin with this name and a slash. */
    ByteString name() {
        return ByteString.copyFromUtf8(prefix);
    }

    ByteString key(int number) {
        return ByteString.copyFromUtf8(prefix + "/" + HexFormat.of().toHexDigits(number));
    }

    RangeRequest.Builder allKeys() {
        return BlockingClient.keysUnder(prefix + "/");
    }

    RangeResponse range(RangeRequest.Builder request) {
        return client(0).range(request.build());
    }

    /** Returns the revision of the put. */
    long put(int key) {
        return client(0)
                .call("KV/Put", putOf(key).build(), PutResponse.parser())
                .getHeader()
                .getRevision();
    }

    /** Puts the keys from 0 on, in transactions. */
    void fill(int keys) throws InterruptedException {
        Workload puts = Workload.batches(keys, n -> putOf((int) n));
        forEach(
                (int) Workload.batchesFor(keys),
                n -> client(n).start(puts.method(), puts.request().apply(n)));
    }

    private PutRequest.Builder putOf(int key) {
        return PutRequest.newBuilder().setKey(key(key)).setValue(Workload.value(key));
    }

    /** Makes calls with the numbers from 0 on, a hundred at a time, and waits for all. Stops at the first failure. */
    public static void forEach(int count, IntFunction<CompletableFuture<?>> call) throws InterruptedException {
        Semaphore free = new Semaphore(CALLS_IN_FLIGHT);
        AtomicReference<Throwable> failed = new AtomicReference<>();
        for (int n = 0; n < count && failed.get() == null; n++) {
            free.acquire();
            var unused = call.apply(n).whenComplete((response, failure) -> {
                failed.compareAndSet(null, failure);
                free.release();
            });
        }
        free.acquire(CALLS_IN_FLIGHT);
        Throwable failure = failed.get();
        if (failure != null) {
            throw new IllegalStateException(failure.getMessage(), failure);
        }
    }

    public static void expect(String what, Object expected, Object actual) {
        Preconditions.checkState(
                Objects.equals(expected, actual), "%s: expected %s, but got %s", what, expected, actual);
    }

    @Override
    public void close() {
        connections.close();
    }
}
