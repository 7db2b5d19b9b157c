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

/** Compacts the history from time to time, up to somewhere not long ago. */
public final class SimulatedCompactor extends SimulatedVisitor {
    private static final int KEPT_MAX = 50;
    private static final int PAUSE_MILLISECONDS_MAX = 4_000;
    private static final Duration EXTRA_PAUSE = Duration.ofMillis(499);

    private final SimulatedUser root;
    private long compactions;
    private int slowdown = 1;

    public SimulatedCompactor(Simulation simulation, Fleet fleet, SimulatedUser root) {
        super(simulation, fleet, "compactor", PAUSE_MILLISECONDS_MAX);
        this.root = root;
    }

    @Override
    Duration pause() {
        return super.pause().plus(EXTRA_PAUSE).multipliedBy(slowdown);
    }

    /** Multiplies the pauses. */
    public void slowDown(int factor) {
        slowdown = factor;
    }

    /** Number of compactions that were acknowledged. */
    public long compactions() {
        return compactions;
    }

    @Override
    void visit(SimulatedNode node) {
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
