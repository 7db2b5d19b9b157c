package io.kvorum.raft.core;

import io.kvorum.replication.protocol.Limits;

/** The settings of a server on a machine that is not small. */
final class StandardSettings {
    private StandardSettings() {}

    static CoreSettings of(int electionTicks, boolean preVote, boolean electionTickAdvance) {
        return new CoreSettings(Limits.of(electionTicks, 128L << 20), preVote, electionTickAdvance);
    }
}
