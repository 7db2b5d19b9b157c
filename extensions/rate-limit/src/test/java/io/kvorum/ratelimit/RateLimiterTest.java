package io.kvorum.ratelimit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.v3electionpb.LeaderKey;
import io.kvorum.api.v3electionpb.ResignRequest;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.tck.interceptor.RecordedCall;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RateLimiterTest {
    private static final int ATTEMPTS = 20;
    private static final ByteString LOCK_KEY = ByteString.copyFromUtf8("jobs/694d8a1b2c3d4e05");

    private final Simulation simulation = new Simulation(1);
    private final SimulatedRuntime runtime = new SimulatedRuntime(simulation, "member", Path.of("unused"));

    @Test
    void tokensReturnAtTheRateUpToTheBurst() {
        RateLimiter limiter = limiter("writes=10/s");
        assertThat(admitted(limiter, "", put("a"))).isEqualTo(10);
        simulation.runFor(Duration.ofMillis(350));
        assertThat(admitted(limiter, "", put("a"))).isEqualTo(3);
        simulation.runFor(Duration.ofDays(400));
        assertThat(admitted(limiter, "", put("a"))).isEqualTo(10);
        assertThat(runtime.metrics()
                        .count("kvorum_rate_limit_refused_total", "user", "", "prefix", "", "limit", "writes"))
                .isEqualTo(3 * ATTEMPTS - 23);
    }

    @Test
    void aNamedUserReplacesTheRuleForEachUserButNotASharedRule() {
        RateLimiter limiter =
                limiter("user=* writes=2/s reads=1/s, user=ci writes=5/s, user=root writes=unlimited, writes=19/s");
        assertThat(admitted(limiter, "alice", put("a"))).isEqualTo(2);
        assertThat(admitted(limiter, "bob", put("a"))).isEqualTo(2);
        assertThat(admitted(limiter, "", put("a"))).isEqualTo(2);
        assertThat(admitted(limiter, "ci", put("a"))).isEqualTo(5);
        assertThat(admitted(limiter, "root", put("a"))).isEqualTo(8);
        assertThat(admitted(limiter, "root", range("a", ""))).isEqualTo(1);
    }

    @Test
    void aRefusedRequestTakesNoTokensFromOtherLimits() {
        RateLimiter limiter = limiter("writes=5/s, prefix=/hot/ writes=1/s");
        assertThat(admitted(limiter, "", put("/hot/a"))).isEqualTo(1);
        assertThat(admitted(limiter, "", put("/cold/a"))).isEqualTo(4);
    }

    @Test
    void aRangeCountsForEachPrefixThatItOverlaps() {
        RateLimiter limiter = limiter("prefix=/b/ reads=1/s");
        assertThat(admitted(limiter, "", range("/a", "/b/"))).isEqualTo(ATTEMPTS);
        assertThat(admitted(limiter, "", range("/a", "/c"))).isEqualTo(1);
        assertThat(admitted(limiter, "", put("/b/x"))).isEqualTo(ATTEMPTS);
    }

    @Test
    void aTransactionLargerThanTheBurstRunsAndIsPaidForLater() {
        RateLimiter limiter = limiter("writes=2/s");
        RequestOp put = RequestOp.newBuilder().setRequestPut(put("a")).build();
        TxnRequest sixPuts = TxnRequest.newBuilder()
                .addAllSuccess(List.of(put, put, put))
                .addFailure(RequestOp.newBuilder()
                        .setRequestTxn(TxnRequest.newBuilder().addAllSuccess(List.of(put, put, put))))
                .build();
        assertThat(admitted(limiter, "", sixPuts)).isEqualTo(1);
        simulation.runFor(Duration.ofMillis(2400));
        assertThat(admitted(limiter, "", put("a"))).isZero();
        simulation.runFor(Duration.ofMillis(200));
        assertThat(admitted(limiter, "", put("a"))).isEqualTo(1);
    }

    @Test
    void requestsWithoutKeysCountOnlyInRulesWithoutAPrefix() {
        RateLimiter limiter = limiter("writes=3/s reads=2/s, prefix=%00 writes=1/s reads=1/s");
        assertThat(admitted(limiter, "", LeaseGrantRequest.getDefaultInstance()))
                .isEqualTo(3);
        assertThat(admitted(limiter, "", TxnRequest.getDefaultInstance())).isEqualTo(2);
    }

    @Test
    void keepAlivesReleasesAndMaintenanceAreNeverLimited() {
        RateLimiter limiter = limiter("reads=1/s writes=1/s watches=1/s");
        for (Object request : List.of(
                LeaseKeepAliveRequest.getDefaultInstance(),
                LeaseRevokeRequest.getDefaultInstance(),
                UnlockRequest.newBuilder().setKey(LOCK_KEY).build(),
                ResignRequest.newBuilder()
                        .setLeader(LeaderKey.newBuilder().setKey(LOCK_KEY))
                        .build(),
                CompactionRequest.getDefaultInstance())) {
            assertThat(admitted(limiter, "", request))
                    .as(request.getClass().getName())
                    .isEqualTo(ATTEMPTS);
        }
    }

    @Test
    void deletingAnOrdinaryKeyWithUnlockOrResignIsAWrite() {
        ByteString key = ByteString.copyFromUtf8("users/42");
        for (Object request : List.of(
                UnlockRequest.newBuilder().setKey(key).build(),
                ResignRequest.newBuilder()
                        .setLeader(LeaderKey.newBuilder().setKey(key))
                        .build())) {
            assertThat(admitted(limiter("writes=1/h"), "", request)).isOne();
        }
    }

    @Test
    void theLeastRecentlySeenUserIsForgotten() {
        RateLimiter limiter = limiter("user=* writes=1/h");
        assertThat(admits(limiter, "idle", put("a"))).isTrue();
        assertThat(admits(limiter, "busy", put("a"))).isTrue();
        for (int i = 0; i < Quota.USERS_MAX + 10; i++) {
            assertThat(admits(limiter, "user" + i, put("a"))).isTrue();
            assertThat(admits(limiter, "busy", put("a"))).isFalse();
        }
        assertThat(admits(limiter, "idle", put("a"))).isTrue();
        assertThat(runtime.metrics().gauge("kvorum_rate_limit_buckets", "user", "*", "prefix", "", "limit", "writes"))
                .isEqualTo(Quota.USERS_MAX);
    }

    private RateLimiter limiter(String rules) {
        return new RateLimiter(Rules.parse(rules).limits(), runtime);
    }

    private static int admitted(RateLimiter limiter, String user, Object request) {
        int admitted = 0;
        for (int i = 0; i < ATTEMPTS; i++) {
            admitted += admits(limiter, user, request) ? 1 : 0;
        }
        return admitted;
    }

    private static boolean admits(RateLimiter limiter, String user, Object request) {
        return new RecordedCall("any/Method", Call.Kind.UNARY, user, request)
                .sendTo(limiter)
                .refusal()
                .isEmpty();
    }

    private static PutRequest put(String key) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }

    private static RangeRequest range(String key, String end) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setRangeEnd(ByteString.copyFromUtf8(end))
                .build();
    }
}
