package io.kvorum.simulation.client;

import io.kvorum.api.Reply;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.simulation.node.SimulatedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Leases without keys, in some runs, so that the checked leases expire beside many others and share their streams with them. In half of
 * those runs there are enough for a new leader to spread the deadlines.
 */
final class LeaseCrowd {
    private static final int ONE_RUN_IN = 8;
    private static final int BURST = 60;
    private static final int SPREAD_FROM = 1_000;
    private static final int LASTING_PER_BURST = 250;

    private final SimulatedUser user;
    private final RandomGenerator random;
    private final boolean active;
    private final List<Long> latest = new ArrayList<>();
    private int lastingMissing;
    private long granted;

    LeaseCrowd(SimulatedUser user, RandomGenerator random) {
        this.user = user;
        this.random = random;
        this.active = random.nextInt(ONE_RUN_IN) == 0;
        this.lastingMissing = random.nextBoolean() ? SPREAD_FROM : 0;
    }

    void grantBurst(SimulatedNode node) {
        if (!active) {
            return;
        }
        latest.clear();
        for (int i = 0; i < BURST; i++) {
            grant(node, 2, response -> latest.add(response.getID()));
        }
        for (int i = Math.min(lastingMissing, LASTING_PER_BURST); i > 0; i--) {
            grant(node, Duration.ofDays(1).toSeconds(), response -> lastingMissing--);
        }
    }

    /** A few leases of the latest burst, which may have expired. */
    List<Long> sample() {
        return latest.stream().filter(lease -> random.nextInt(10) == 0).toList();
    }

    long granted() {
        return granted;
    }

    private void grant(SimulatedNode node, long ttlSeconds, Consumer<LeaseGrantResponse> next) {
        user.call(
                node,
                LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build(),
                Reply.of(next.andThen(response -> granted++), failure -> {}));
    }
}
