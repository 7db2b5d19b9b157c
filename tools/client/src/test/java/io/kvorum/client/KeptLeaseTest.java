package io.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.client.http2.FakeMember;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class KeptLeaseTest {
    private final AtomicLong ids = new AtomicLong();
    private FakeMember first;
    private FakeMember second;
    private EtcdClient client;

    @BeforeEach
    void start() throws IOException {
        first = granting();
        second = granting();
        client = EtcdClient.of(first.endpoint(), second.endpoint());
    }

    private FakeMember granting() throws IOException {
        return new FakeMember()
                .on(
                        "LeaseGrant",
                        call -> call.complete(LeaseGrantResponse.newBuilder()
                                .setID(ids.incrementAndGet())
                                .setTTL(LeaseGrantRequest.parseFrom(call.request)
                                        .getTTL())
                                .build()));
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        first.close();
        second.close();
    }

    private static void renew(FakeMember.Call call, long seconds) throws IOException {
        call.send(LeaseKeepAliveResponse.newBuilder()
                .setID(LeaseKeepAliveRequest.parseFrom(call.request).getID())
                .setTTL(seconds)
                .build());
    }

    @Test
    void aLeaseIsRenewedAtAMemberThatLives() throws Exception {
        CountDownLatch renewals = new CountDownLatch(3);
        first.on("LeaseKeepAlive", FakeMember.Call::cut);
        second.on("LeaseKeepAlive", call -> {
            renew(call, 3);
            renewals.countDown();
        });

        try (KeptLease lease = client.keep(Duration.ofSeconds(3))) {
            assertThat(renewals.await(50, TimeUnit.SECONDS)).isTrue();
            assertThat(lease.lost()).isNotDone();
        }
    }

    @Test
    void aLeaseThatIsGoneIsReported() throws Exception {
        first.on("LeaseKeepAlive", call -> renew(call, 0));
        second.on("LeaseKeepAlive", call -> renew(call, 0));

        KeptLease lease = client.keep(Duration.ofSeconds(1));

        assertThat(lease.lost().get(50, TimeUnit.SECONDS)).isNull();
        assertThat(lease.alive()).isFalse();
    }

    @Test
    void aRefusalOfOneLeaseDoesNotEndTheOthers() throws Exception {
        CountDownLatch renewals = new CountDownLatch(2);
        for (FakeMember member : new FakeMember[] {first, second}) {
            member.on("LeaseKeepAlive", call -> {
                if (LeaseKeepAliveRequest.parseFrom(call.request).getID() == 1) {
                    call.fail(7, ErrorCode.PERMISSION_DENIED.text());
                } else {
                    renew(call, 3);
                    renewals.countDown();
                }
            });
        }

        KeptLease refused = client.keep(Duration.ofSeconds(3));
        KeptLease other = client.keep(Duration.ofSeconds(3));

        assertThatThrownBy(() -> refused.lost().get(50, TimeUnit.SECONDS))
                .hasRootCauseMessage(ErrorCode.PERMISSION_DENIED.text());
        assertThat(renewals.await(50, TimeUnit.SECONDS)).isTrue();
        assertThat(other.lost()).isNotDone();
    }
}
