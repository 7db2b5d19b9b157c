package io.kvorum.simulation.client;

import com.google.protobuf.ByteString;
import io.kvorum.api.Reply;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Compacts the history from time to time, up to somewhere not long ago. */
public final class SimulatedCompactor {
    private static final int KEPT_MAX = 50;

    private final Simulation simulation;
    private final Fleet fleet;
    private final SimulatedUser root;
    private final RandomGenerator random;
    private long compactions;
    private int slowdown = 1;
    private boolean stopped;

    public SimulatedCompactor(Simulation simulation, Fleet fleet, SimulatedUser root) {
        this.simulation = simulation;
        this.fleet = fleet;
        this.root = root;
        this.random = simulation.random("compactor");
    }

    public void start() {
        simulation.after(Duration.ofMillis(500 + random.nextInt(4_000)).multipliedBy(slowdown), () -> {
            if (stopped) {
                return;
            }
            SimulatedNode node = fleet.nodes().get(random.nextInt(fleet.nodes().size()));
            if (node.isServing()) {
                compact(node);
            }
            start();
        });
    }

    /** Multiplies the pauses. */
    public void slowDown(int factor) {
        slowdown = factor;
    }

    public void stop() {
        stopped = true;
    }

    /** Number of compactions that were acknowledged. */
    public long compactions() {
        return compactions;
    }

    private void compact(SimulatedNode node) {
        RangeRequest look = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("key-0"))
                .setSerializable(true)
                .build();
        Reply<RangeAnswer> reply = Reply.of(
                answer -> {
                    long revision = answer.header().revision() - random.nextInt(KEPT_MAX);
                    if (revision > 1) {
                        compact(node, revision);
                    }
                },
                failure -> {
                    // Another time, then.
                });
        root.call(node, look, reply);
    }

    private void compact(SimulatedNode node, long revision) {
        CompactionRequest request =
                CompactionRequest.newBuilder().setRevision(revision).build();
        root.call(node, request, Reply.of(answer -> compactions++, failure -> {
            // Compacted already, or nobody there.
        }));
    }
}
