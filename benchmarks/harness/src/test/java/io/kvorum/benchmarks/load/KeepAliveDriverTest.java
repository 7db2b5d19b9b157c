package io.kvorum.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class KeepAliveDriverTest {
    /** The third lease granted is lost as soon as it is kept alive. */
    private static final long LOST = 3;

    private final AtomicLong leases = new AtomicLong();
    private final Map<Long, AtomicLong> kept = new ConcurrentHashMap<>();
    private Server server;

    @BeforeEach
    void serve() throws Exception {
        server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(ServerServiceDefinition.builder("etcdserverpb.Lease")
                        .addMethod(RawCalls.LEASE_GRANT, (call, headers) -> grant(call))
                        .addMethod(RawCalls.LEASE_KEEP_ALIVE, (call, headers) -> keepAlive(call))
                        .build())
                .build()
                .start();
    }

    private ServerCall.Listener<byte[]> grant(ServerCall<byte[], byte[]> call) {
        call.request(2);
        return new ServerCall.Listener<>() {
            @Override
            public void onHalfClose() {
                call.sendHeaders(new Metadata());
                call.sendMessage(LeaseGrantResponse.newBuilder()
                        .setID(leases.incrementAndGet())
                        .build()
                        .toByteArray());
                call.close(Status.OK, new Metadata());
            }
        };
    }

    private ServerCall.Listener<byte[]> keepAlive(ServerCall<byte[], byte[]> call) {
        call.sendHeaders(new Metadata());
        call.request(1);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(byte[] request) {
                long lease = leaseOf(request);
                kept.computeIfAbsent(lease, id -> new AtomicLong()).incrementAndGet();
                if (lease == LOST) {
                    call.close(Status.UNAVAILABLE, new Metadata());
                } else {
                    call.sendMessage(new byte[28]);
                    call.request(1);
                }
            }

            @Override
            public void onHalfClose() {
                call.close(Status.OK, new Metadata());
            }
        };
    }

    private static long leaseOf(byte[] request) {
        try {
            return LeaseKeepAliveRequest.parseFrom(request).getID();
        } catch (InvalidProtocolBufferException broken) {
            throw new IllegalArgumentException(broken);
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        server.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
    }

    @Test
    void everyClientKeepsItsOwnLeaseAndOneThatIsLostIsAFailure() throws Exception {
        try (LoadConnections connections =
                new LoadConnections(new ClientAddress(server.getPort(), false, Optional.empty()), 2)) {
            Measurement measured = new KeepAliveDriver(
                            connections, List.of(ProcessHandle.current().pid()))
                    .run(4, Long.MAX_VALUE, 0.1);
            assertThat(kept).containsOnlyKeys(1L, 2L, 3L, 4L);
            assertThat(kept.get(LOST)).hasValue(1);
            assertThat(measured.failures()).isEqualTo(1);
            assertThat(measured.operations())
                    .isEqualTo(kept.values().stream().mapToLong(AtomicLong::get).sum() - 1);
        }
    }
}
