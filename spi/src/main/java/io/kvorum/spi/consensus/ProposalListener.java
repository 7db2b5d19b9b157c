package io.kvorum.spi.consensus;

import io.kvorum.spi.Experimental;
import java.util.function.Consumer;

/**
 * The failure callback that the server passes to {@link Consensus#propose} for a client's request. An algorithm may test for this type and
 * call {@link #onTerm}, so that requests survive a leader change. One that does not leaves such requests to time out.
 * Experimental until a third-party consensus plug-in uses it.
 */
@Experimental
public interface ProposalListener extends Consumer<ProposalFailure> {
    /**
     * Guarantees that the command can only become an entry of this term, and that no such entry follows an entry of a later term. If the
     * server applies an entry of a later term without having seen the command, it proposes the command again. Call it at most once, on any
     * thread, and before delivering a later term's entry or a snapshot that may contain the command. A member that has proposed a command again
     * stops if it is then given a command of an earlier term.
     */
    void onTerm(long term);
}
