package io.kvorum.engine.config;

import java.time.Duration;
import java.util.Optional;

/**
 * How this member handles automatic joins and replacements.
 *
 * @param autoRejoin whether this member stops when it is found corrupt, so that it can be replaced; and whether, as the leader, it clears
 *     the alarm of a replaced member
 * @param secret required from a new address if present
 * @param peerTrust decides about a new address if there is no secret
 * @param promotionDelay how long a learner must stay caught up
 * @param backoff the first delay for an address that is replaced repeatedly; zero for none
 */
public record JoinPolicy(
        boolean autoRejoin,
        Optional<JoinSecret> secret,
        PeerTrust peerTrust,
        Duration promotionDelay,
        Duration backoff) {

    /** Replaces members on their request, and admits no new address. */
    public static final JoinPolicy DEFAULT =
            new JoinPolicy(false, Optional.empty(), PeerTrust.ANYONE, Duration.ofSeconds(5), Duration.ofSeconds(10));
}
