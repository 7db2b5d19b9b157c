package io.kvorum.benchmarks.load;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** A set of leases with one key each, like the registrations of services. IDs and keys are scattered, in unrelated orders. */
public record LeasedKeys(int set, long count) {
    public static final int CLIENTS = 1_000;
    public static final int CONNECTIONS = 10;

    private static final AtomicInteger SETS = new AtomicInteger();
    private static final ByteString VALUE = ByteString.copyFromUtf8("10.0.0.1:8080");

    /** A set that shares no lease or key with another one of this process. */
    public static LeasedKeys unique(long count) {
        return new LeasedKeys(SETS.incrementAndGet(), count);
    }

    /** The ID of the {@code n}-th lease. Multiplying by an odd number maps different numbers to different IDs. */
    long id(long n) {
        return (((long) set << 40) + n) * 0x9E3779B97F4A7C15L & Long.MAX_VALUE;
    }

    /** Grants the leases, and calls {@code ttlSeconds} for each. */
    public void grant(LoadConnections connections, LongSupplier ttlSeconds) throws InterruptedException {
        Workload grants = new Workload(
                RawCalls.LEASE_GRANT,
                n -> LeaseGrantRequest.newBuilder()
                        .setID(id(n))
                        .setTTL(ttlSeconds.getAsLong())
                        .build()
                        .toByteArray(),
                CLIENTS,
                CONNECTIONS);
        run(connections, grants, count);
    }

    /** Puts the keys. */
    public void attach(LoadConnections connections) throws InterruptedException {
        run(connections, Workload.batches(count, this::put), Workload.batchesFor(count));
    }

    public long countExisting(BlockingClient client) {
        return client.count(prefix());
    }

    private PutRequest.Builder put(long n) {
        ByteString key = ByteString.copyFromUtf8(prefix() + HexFormat.of().toHexDigits(Long.reverse(id(n))));
        return PutRequest.newBuilder().setKey(key).setValue(VALUE).setLease(id(n));
    }

    private String prefix() {
        return "leased-" + set + "/";
    }

    private static void run(LoadConnections connections, Workload workload, long calls) throws InterruptedException {
        long failures = new Driver(connections, List.of())
                .closedLoop(workload, n -> n < calls)
                .failures();
        Preconditions.checkState(
                failures == 0,
                "%s of %s calls of %s failed; use fewer leases, or give the server more memory",
                failures,
                calls,
                workload.method().getFullMethodName());
    }
}
