package io.kvorum.replication.message;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.ProposalKind;

/**
 * One command in {@link PeerMessage.ForwardedProposals}.
 *
 * @param acceptable whether it can be a command of its sender; one that cannot keeps its number, and is refused
 */
public record ForwardedCommand(ProposalKind kind, Bytes command, boolean acceptable) {
    public ForwardedCommand(ProposalKind kind, Bytes command) {
        this(kind, command, true);
    }

    /** What stands in its place if it cannot be a command. */
    public ForwardedCommand refused() {
        return new ForwardedCommand(kind, Bytes.EMPTY, false);
    }
}
