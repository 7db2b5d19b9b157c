package io.kvorum.replication.message;

import io.kvorum.spi.consensus.ProposalFailure;
import java.util.Optional;

/** Why a leader did not append a forwarded command; a closed set, because it travels. */
public enum ForwardingRefusal {
    NOT_LEADER,
    TRANSFERRING,
    OVERLOADED,
    NO_SPACE,
    NO_COMMAND;

    /** The same as the SPI says it. */
    public ProposalFailure toFailure() {
        return switch (this) {
            case NOT_LEADER, TRANSFERRING -> new ProposalFailure.NotLeader(Optional.empty());
            case OVERLOADED -> new ProposalFailure.Overloaded();
            case NO_SPACE -> new ProposalFailure.NoSpace();
            case NO_COMMAND -> new ProposalFailure.Dropped("the leader rejected the forwarded command as invalid");
        };
    }
}
