package io.kvorum.journal;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import java.util.Optional;

/**
 * A member's role, and the leader that it knows.
 *
 * @param leader empty while none is known
 */
record LeaderState(Role role, Optional<MemberId> leader, long epoch) {
    boolean leads() {
        return role == Role.LEADER;
    }
}
