package io.kvorum.simulation;

import io.kvorum.raft.RaftPlugin;
import io.kvorum.simulation.node.Parts;
import java.util.Map;

/** The usual parts: our consensus on a simulated log and storage. */
public final class DefaultParts {
    private DefaultParts() {}

    /** All on a simulated disk, with settings that make much happen in a short run. */
    public static Parts raft() {
        return Parts.of(
                        new RaftPlugin().consensusFactories().get(0),
                        // So small that the log is released many times in every run.
                        Map.of("snapshot-count", "60", "snapshot-catchup-entries", "10"))
                .withRaftFormats();
    }
}
