package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.tck.Await;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A jump of a clock that the application has supplied is no pause of the member, so it counts against leases. */
final class EmbeddedClockTest {
    private final AtomicLong aheadMillis = new AtomicLong();

    private final Clock clock = new Clock() {
        @Override
        public long nanoseconds() {
            return System.nanoTime() + aheadMillis.get() * 1_000_000;
        }

        @Override
        public long wallMilliseconds() {
            return System.currentTimeMillis() + aheadMillis.get();
        }
    };

    @Test
    void aLeaseExpiresWhenTheClockIsAdvanced() {
        try (Kvorum server = Kvorum.embedded().inMemory().port(0).clock(clock).start()) {
            EtcdClient client = server.client().within(Duration.ofMinutes(1));
            long lease = client.lease()
                    .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(7_200).build())
                    .getID();

            aheadMillis.addAndGet(Duration.ofHours(1).toMillis());
            assertThat(secondsLeft(client, lease)).isBetween(1L, 3_600L);

            aheadMillis.addAndGet(Duration.ofMinutes(61).toMillis());
            Await.until(() -> secondsLeft(client, lease) == -1, 60, "the lease to expire");
        }
    }

    private static long secondsLeft(EtcdClient client, long lease) {
        return client.lease()
                .leaseTimeToLive(
                        LeaseTimeToLiveRequest.newBuilder().setID(lease).build())
                .getTTL();
    }
}
