package io.kvorum.benchmarks.load;

import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Renews each lease three times per TTL, on streams to all members. A stream that fails continues at the next member. */
public final class LeaseRenewer implements AutoCloseable {
    private static final int STREAMS = 30;
    private static final long TICK_MILLISECONDS = 50;

    private final LeasedKeys leases;
    private final long perStream;
    private final double periodNanoseconds;
    private final long begun = System.nanoTime();
    private final LoadConnections connections;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @SuppressWarnings("FutureReturnValueIgnored") // if the task fails, the leases are lost and the result shows it
    public LeaseRenewer(List<ClientAddress> members, LeasedKeys leases, long ttlSeconds) {
        this.leases = leases;
        this.perStream = (leases.count() - 1) / STREAMS + 1;
        this.periodNanoseconds = ttlSeconds * 1e9 / 3;
        this.connections = new LoadConnections(members, members.size());
        List<Client> clients = IntStream.range(0, STREAMS).mapToObj(Client::new).toList();
        timer.scheduleWithFixedDelay(() -> clients.forEach(Client::tick), 0, TICK_MILLISECONDS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        connections.close();
    }

    /** Renews every {@value #STREAMS}th lease in turn. */
    private final class Client {
        private final int number;
        private final AtomicLong confirmed = new AtomicLong();
        private volatile boolean closed = true;
        private ClientCall<byte[], byte[]> call;
        private int member;
        private long sent;

        Client(int number) {
            this.number = number;
            this.member = number;
        }

        void tick() {
            long due = (long) ((System.nanoTime() - begun) / periodNanoseconds * perStream);
            if (closed) {
                // Repeats the renewals without a response, but each lease's only once.
                sent = confirmed.accumulateAndGet(due - perStream, Math::max);
                open();
            }
            while (sent < due && call.isReady()) {
                long lease = (sent++ % perStream * STREAMS + number) % leases.count();
                call.sendMessage(LeaseKeepAliveRequest.newBuilder()
                        .setID(leases.id(lease))
                        .build()
                        .toByteArray());
            }
        }

        private void open() {
            ManagedChannel channel = connections.of(member++);
            channel.resetConnectBackoff();
            closed = false;
            call = RawCalls.stream(
                    channel,
                    RawCalls.LEASE_KEEP_ALIVE,
                    response -> confirmed.incrementAndGet(),
                    status -> closed = true);
        }
    }
}
