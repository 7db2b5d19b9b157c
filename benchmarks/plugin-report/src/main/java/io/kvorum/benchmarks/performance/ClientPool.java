package io.kvorum.benchmarks.performance;

import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Recording;
import io.kvorum.benchmarks.profile.ClosingFlush;
import io.kvorum.benchmarks.profile.Profile;
import io.kvorum.benchmarks.profile.ServerCounters;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Blocking clients, for operations that consist of several requests or examine their responses. */
final class ClientPool implements AutoCloseable {
    static final int CLIENTS = 32;
    private static final int TIMEOUT_SECONDS = 30;

    /** A compaction's duration grows with the store. */
    private static final int COMPACTION_TIMEOUT_SECONDS = 600;

    /** A run as the clients saw it, and as the server did. */
    record Run(Measurement measured, Profile profile) {}

    private final LoadConnections connections;
    private final List<Long> serverPids;
    private final Supplier<ServerCounters> counters;
    private final LongAdder writtenBytes = new LongAdder();

    ClientPool(LoadConnections connections, List<Long> serverPids, Supplier<ServerCounters> counters) {
        this.connections = connections;
        this.serverPids = serverPids;
        this.counters = counters;
    }

    /**
     * Keeps all clients busy. Both arguments get the number of the operation, from 0.
     *
     * @throws RuntimeException of the first operation that fails, which ends the run
     */
    Run run(LongPredicate continues, LongConsumer operation) throws InterruptedException {
        return run(continues, operation, false);
    }

    /** The same. With {@code flushed}, a run that writes also pays for its {@link ClosingFlush}. */
    Run run(LongPredicate continues, LongConsumer operation, boolean flushed) throws InterruptedException {
        long writtenBefore = writtenBytes();
        ServerCounters before = counters.get();
        Recording recording = new Recording(serverPids);
        AtomicLong issued = new AtomicLong();
        AtomicReference<RuntimeException> failure = new AtomicReference<>();
        Runnable client = () -> {
            try {
                for (long n = issued.getAndIncrement();
                        failure.get() == null && continues.test(n);
                        n = issued.getAndIncrement()) {
                    long start = System.nanoTime();
                    operation.accept(n);
                    recording.success(start, System.nanoTime());
                }
            } catch (RuntimeException failed) {
                failure.compareAndSet(null, failed);
            }
        };
        List<Thread> threads = Stream.generate(() -> new Thread(client, "performance-client"))
                .limit(CLIENTS)
                .toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        RuntimeException first = failure.get();
        if (first != null) {
            throw first;
        }
        Measurement measured = recording.end(System.nanoTime());
        ServerCounters end = counters.get();
        Profile profile = new Profile(measured.operations(), measured.seconds(), end.since(before));
        if (flushed && writtenBytes() > writtenBefore) {
            profile = ClosingFlush.charge(profile, end, counters, () -> client().deleteUnder("no-such-keys/"));
        }
        return new Run(measured, profile);
    }

    RangeResponse read(RangeRequest request) {
        return client().range(request);
    }

    /** Executes puts and deletions in one transaction. */
    void write(List<RequestOp> writes) {
        client().txn(TxnRequest.newBuilder().addAllSuccess(writes).build());
        for (RequestOp write : writes) {
            writtenBytes.add(write.getRequestPut().getKey().size()
                    + write.getRequestPut().getValue().size()
                    + write.getRequestDeleteRange().getKey().size());
        }
    }

    /** Compacts up to the current revision, and returns when the history has been removed from the storage. */
    void compact() {
        new BlockingClient(connections.of(0), COMPACTION_TIMEOUT_SECONDS).compact();
    }

    /** The size of the keys and values in the acknowledged writes. */
    long writtenBytes() {
        return writtenBytes.sum();
    }

    private BlockingClient client() {
        return new BlockingClient(
                connections.of(ThreadLocalRandom.current().nextInt(connections.size())), TIMEOUT_SECONDS);
    }

    @Override
    public void close() {
        connections.close();
    }
}
