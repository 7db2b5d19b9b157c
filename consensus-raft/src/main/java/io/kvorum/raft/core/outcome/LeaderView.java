package io.kvorum.raft.core.outcome;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import java.util.Objects;
import java.util.Optional;

/** Who leads, as one member sees it. */
public record LeaderView(Role role, Optional<MemberId> leader, long term) {
    // Written out, as every start needs it: the JVM would generate classes for the implicit one (see StartCostIT).
    @Override
    public boolean equals(Object other) {
        return other instanceof LeaderView view && role == view.role && term == view.term && leader.equals(view.leader);
    }

    @Override
    public int hashCode() {
        return Objects.hash(role, leader, term);
    }
}
