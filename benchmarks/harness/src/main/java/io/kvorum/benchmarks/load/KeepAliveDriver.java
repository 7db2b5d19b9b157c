package io.kvorum.benchmarks.load;

import io.grpc.Channel;
import io.grpc.ClientCall;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.benchmarks.load.ClosedLoop.Outcome;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/** Clients that each keep a lease alive on a stream of their own, and renew it again as soon as they have the response. */
public record KeepAliveDriver(LoadConnections connections, List<Long> serverPids) {
    private static final long LEASE_SECONDS = 60;

    /** Ends after {@code renewals} or {@code seconds}, but not before each client has sent one renewal. */
    public Measurement run(int clients, long renewals, double seconds) throws InterruptedException {
        List<Renewals> streams = IntStream.range(0, clients)
                .mapToObj(client -> new Renewals(connections.of(client)))
                .toList();
        Recording recording = new Recording(serverPids);
        LongPredicate continues =
                recording.during(seconds).and(n -> n < renewals).or(n -> n < clients);
        Measurement measured = ClosedLoop.run(streams, recording, continues);
        streams.forEach(stream -> stream.call.halfClose());
        return measured;
    }

    private static final class Renewals extends ClosedLoop.Connection {
        private final byte[] request;
        private final ClientCall<byte[], byte[]> call;

        Renewals(Channel channel) {
            long lease = new BlockingClient(channel, 10).grantLease(LEASE_SECONDS);
            request = LeaseKeepAliveRequest.newBuilder().setID(lease).build().toByteArray();
            call = RawCalls.stream(
                    channel,
                    RawCalls.LEASE_KEEP_ALIVE,
                    response -> end(Outcome.SUCCEEDED),
                    status -> end(Outcome.DISCONNECTED));
        }

        @Override
        protected void write(long number) {
            call.sendMessage(request);
        }
    }
}
