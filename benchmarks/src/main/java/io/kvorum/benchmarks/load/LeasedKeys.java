package io.kvorum.benchmarks.load;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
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
        run(connections, new Workload(RawCalls.TXN, this::batch, 16, 1), (count - 1) / Workload.BATCH_KEYS + 1);
    }

    public long countExisting(BlockingClient client) {
        return client.range(RangeRequest.newBuilder()
                        .setKey(key("/"))
                        .setRangeEnd(key("0"))
                        .setCountOnly(true)
                        .build())
                .getCount();
    }

    private byte[] batch(long number) {
        TxnRequest.Builder puts = TxnRequest.newBuilder();
        long first = number * Workload.BATCH_KEYS;
        for (long n = first; n < Math.min(count, first + Workload.BATCH_KEYS); n++) {
            puts.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder()
                            .setKey(key("/" + HexFormat.of().toHexDigits(Long.reverse(id(n)))))
                            .setValue(VALUE)
                            .setLease(id(n))));
        }
        return puts.build().toByteArray();
    }

    private ByteString key(String suffix) {
        return ByteString.copyFromUtf8("leased-" + set + suffix);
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
