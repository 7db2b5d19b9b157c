package io.kvorum.docs.examples;

// region page
import io.kvorum.simulation.DefaultParts;
import io.kvorum.simulation.SingleMemberRun;
import io.kvorum.simulation.node.Parts;
import java.time.Duration;

/** Runs a member with storage {@code whole-file} through power failures. */
public final class WholeFileInSimulation {
    private WholeFileInSimulation() {}

    public static SingleMemberRun.Result run(long seed) {
        Parts parts = DefaultParts.raft().withStorage(disk -> new WholeFilePlugin.Factory());
        return new SingleMemberRun(seed, parts).withRandomCrashes(Duration.ofSeconds(30));
    }
}
// endregion
