package io.kvorum.ratelimit;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.v3electionpb.ResignRequest;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.KeyAccess;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.NodeRuntime;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Refuses a request unless every limit that applies to it has tokens left. A refused request takes no tokens. */
final class RateLimiter implements Interceptor {
    private static final ByteString HEALTH_CHECK_KEY = ByteString.copyFrom(new byte[1]);

    /** Almost all generated lease IDs have at least 12 hex digits. Shorter numbers are common in ordinary keys. */
    private static final Pattern LEASE_SUFFIX = Pattern.compile("/-?[1-9a-f][0-9a-f]{11,15}\\z");

    private static final int LEASE_SUFFIX_BYTES_MAX = 18;

    private final List<Quota> quotas = new ArrayList<>();
    private final Clock clock;

    private record Charge(Quota quota, int cost) {}

    RateLimiter(List<Limit> limits, NodeRuntime runtime) {
        for (Limit limit : limits) {
            limit.rate().ifPresent(rate -> quotas.add(new Quota(limit, rate, limits, runtime.metrics())));
        }
        this.clock = runtime.clock();
    }

    @Override
    public void intercept(Call call) {
        if (admits(call)) {
            call.proceed();
        } else {
            call.refuse(ErrorCode.TOO_MANY_REQUESTS.exception());
        }
    }

    private boolean admits(Call call) {
        List<KeyAccess> operations = limitedOperations(call);
        if (operations.isEmpty()) {
            return true;
        }
        String user = call.user();
        List<Charge> charges = new ArrayList<>();
        // A v2 request is one operation, even if it names both a directory and its content.
        int costMax = call.method().startsWith("v2.") ? 1 : Integer.MAX_VALUE;
        for (Quota quota : quotas) {
            int cost = Math.min(costMax, quota.cost(user, operations));
            if (cost > 0) {
                charges.add(new Charge(quota, cost));
            }
        }
        return charges.isEmpty()
                || takeAll(charges, user, call.context().userV2().isPresent());
    }

    private synchronized boolean takeAll(List<Charge> charges, String user, boolean v2) {
        long now = clock.nanoseconds();
        for (Charge charge : charges) {
            if (!charge.quota().bucket(user, v2, now).admits(charge.cost(), now)) {
                charge.quota().countRefusal();
                return false;
            }
        }
        charges.forEach(charge -> charge.quota().bucket(user, v2, now).take(charge.cost()));
        return true;
    }

    private static List<KeyAccess> limitedOperations(Call call) {
        Object request = call.request(Object.class).orElse(null);
        // Refusing to release a lock would stall the clients that wait for it.
        if ((request instanceof UnlockRequest unlock && isLockKey(unlock.getKey()))
                || (request instanceof ResignRequest resign
                        && isLockKey(resign.getLeader().getKey()))
                || (request instanceof RangeRequest range && isHealthCheck(range))) {
            return List.of();
        }
        List<KeyAccess> keys = call.keys();
        if (keys.isEmpty() && (request instanceof LeaseGrantRequest || request instanceof TxnRequest)) {
            // The empty key matches only the rules without a prefix.
            KeyAccess.Type type = call.isReadOnly() ? KeyAccess.Type.READ : KeyAccess.Type.WRITE;
            return List.of(new KeyAccess(type, ByteString.EMPTY, ByteString.EMPTY));
        }
        return keys;
    }

    /** Unlock and Resign delete any key that they are given, so the key is checked. A lock or election key ends in a lease ID. */
    private static boolean isLockKey(ByteString key) {
        ByteString end = key.substring(Math.max(0, key.size() - LEASE_SUFFIX_BYTES_MAX));
        return LEASE_SUFFIX.matcher(end.toString(StandardCharsets.ISO_8859_1)).find();
    }

    /** The read behind {@code /health}, {@code /livez} and {@code /readyz}. It returns no value, so a client gains nothing from it. */
    private static boolean isHealthCheck(RangeRequest range) {
        return range.getKeysOnly()
                && range.getKey().equals(HEALTH_CHECK_KEY)
                && range.getRangeEnd().isEmpty();
    }
}
