package io.kvorum.raft.core;

import io.kvorum.replication.protocol.Limits;

/**
 * The settings of the algorithm.
 *
 * @param preVote whether a campaign begins by asking without a promise
 * @param electionTickAdvance whether a starting member waits for at most one tick more than the random part
 */
public record CoreSettings(Limits limits, boolean preVote, boolean electionTickAdvance) {
    /** A follower that hears nothing for this long, or up to twice as long, campaigns. */
    int electionTicks() {
        return limits.electionTicks();
    }
}
