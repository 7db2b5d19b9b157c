package io.kvorum.ratelimit;

import io.kvorum.spi.interceptor.KeyAccess;
import io.kvorum.spi.runtime.Metrics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The token buckets and metrics of one limit. The caller serialises calls of {@link #bucket}. */
final class Quota {
    /** Beyond this, the least recently seen user is forgotten and starts again with a full bucket. */
    static final int USERS_MAX = 10_000;

    /** A client of the v2 API can claim a name of any length. */
    private static final int NAME_LENGTH_MAX = 256;

    private final Limit limit;
    private final Limit.Rate rate;
    private final Set<String> usersWithOwnLimit;
    private final Metrics.Counter refusals;
    private final Map<Owner, TokenBucket> buckets = new LinkedHashMap<>(16, 0.75f, true);
    private volatile int bucketCount;

    /**
     * The v2 API has its own users, whose names are verified only after rate limiting, so they must not use up the
     * tokens of v3 users.
     */
    private record Owner(String user, boolean v2) {}

    Quota(Limit limit, Limit.Rate rate, List<Limit> all, Metrics metrics) {
        this.limit = limit;
        this.rate = rate;
        this.usersWithOwnLimit = all.stream()
                .filter(limit::hasSameTarget)
                .map(Limit::user)
                .filter(user -> !user.isEmpty() && !user.equals(Limit.EACH_USER))
                .collect(Collectors.toSet());
        // The labels come from the rule and never from a request, which bounds their number.
        String[] labels = {"user", limit.user(), "prefix", limit.prefix().text(), "limit", Limit.fieldOf(limit.type())};
        this.refusals = metrics.counter("kvorum_rate_limit_refused_total", "Requests refused by a rate limit.", labels);
        metrics.gauge("kvorum_rate_limit_buckets", "Token buckets that a rate limit keeps.", () -> bucketCount, labels);
    }

    /** The number of tokens that a request needs; 0 if this limit does not apply to it. */
    int cost(String user, List<KeyAccess> keys) {
        if (!appliesTo(user)) {
            return 0;
        }
        int cost = 0;
        for (KeyAccess access : keys) {
            if (access.type() == limit.type() && access.overlaps(limit.prefix().bytes())) {
                cost++;
            }
        }
        return cost;
    }

    private boolean appliesTo(String user) {
        return limit.user().equals(Limit.EACH_USER)
                ? !usersWithOwnLimit.contains(user)
                : limit.user().isEmpty() || limit.user().equals(user);
    }

    TokenBucket bucket(String user, boolean v2, long nowNanos) {
        Owner owner = limit.user().isEmpty() || user.isEmpty()
                ? new Owner("", false)
                : new Owner(user.substring(0, Math.min(user.length(), NAME_LENGTH_MAX)), v2);
        TokenBucket bucket = buckets.computeIfAbsent(owner, absent -> new TokenBucket(rate, nowNanos));
        if (buckets.size() > USERS_MAX) {
            buckets.remove(buckets.keySet().iterator().next());
        }
        bucketCount = buckets.size();
        return bucket;
    }

    void countRefusal() {
        refusals.increment();
    }
}
