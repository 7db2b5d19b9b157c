package io.kvorum.examples.wholefile;

import io.kvorum.simulation.DefaultParts;
import io.kvorum.simulation.SingleMemberRun;
import io.kvorum.simulation.node.Parts;
import java.time.Duration;
import java.util.Map;

/** Runs a member with storage {@code whole-file} through power failures. */
public final class WholeFileInSimulation {
    private WholeFileInSimulation() {}

    public static SingleMemberRun.Result run(long seed) {
        // The map holds the storage's settings by name.
        Parts parts = DefaultParts.raft().withStorage(new WholeFilePlugin.Factory(), Map.of());
        return new SingleMemberRun(seed, parts).withRandomCrashes(Duration.ofSeconds(30));
    }
}
