package io.kvorum.simulation.client;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyError;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.api.v2pb.Action;
import io.kvorum.api.v2pb.KeyWriteRequest;
import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A client of the v2 API that takes places in a queue, as locks do there, and looks at it. A place is given once, and whoever
 * begins to wait after another one has its place comes behind it; a quorum read sees what was acknowledged before.
 */
public final class SimulatedOldClient extends SimulatedVisitor {
    private static final int PAUSE_MILLISECONDS_MAX = 400;
    private static final int LIFETIME_SECONDS_MAX = 6;
    private static final String QUEUE = "/queue";

    private final Abandonment abandonment;
    private final Set<Long> places = new HashSet<>();
    private final List<String> violations = new ArrayList<>();

    /** Newest index that was acknowledged. */
    private long newest;

    /** Answers to calls of an earlier life count for nothing. */
    private int life;

    public SimulatedOldClient(Simulation simulation, Fleet fleet, Abandonment abandonment) {
        super(simulation, fleet, "client of v2", PAUSE_MILLISECONDS_MAX);
        this.abandonment = abandonment;
    }

    @Override
    void visit(SimulatedNode node) {
        call(
                node.services().find(KeysV2.class).orElseThrow(),
                abandonment.context(node, RequestContext.background(Runnable::run)));
    }

    /** What it knows may be lost. */
    public void beginAnew() {
        life++;
        newest = 0;
        places.clear();
    }

    public List<String> violations() {
        return violations;
    }

    /** Places that it got. */
    public int places() {
        return places.size();
    }

    private void call(KeysV2 keys, RequestContext context) {
        long before = newest;
        if (random.nextInt(4) == 0) {
            keys.read(context, new KeysV2.Read(QUEUE, true, true), answered(answer -> {
                if (answer.index() < before) {
                    violations.add(
                            "a v2 quorum read saw index " + answer.index() + " after " + before + " was acknowledged");
                }
            }));
            return;
        }
        KeyWriteRequest.Builder place = KeyWriteRequest.newBuilder()
                .setAction(Action.CREATE)
                .setPath(QUEUE)
                .setInOrder(true)
                .setValue("x");
        if (random.nextBoolean()) {
            place.setTtl(1 + random.nextInt(LIFETIME_SECONDS_MAX));
        }
        keys.write(context, place.build(), answered(answer -> {
            if (answer instanceof KeyAnswer.Event event) {
                take(event.node().createdIndex(), before);
            }
        }));
    }

    private void take(long place, long before) {
        if (place <= before) {
            violations.add("v2 queue position " + place + " was assigned after " + before + " was acknowledged");
        }
        if (!places.add(place)) {
            violations.add("v2 queue position " + place + " was assigned twice");
        }
        newest = Math.max(newest, place);
    }

    private Reply<KeyAnswer> answered(Consumer<KeyAnswer> look) {
        int asked = life;
        return Reply.of(
                answer -> {
                    // The v2 API is closed while the run has authentication enabled.
                    boolean closed =
                            answer instanceof KeyAnswer.Refusal refusal && refusal.error() == KeyError.UNAUTHORIZED;
                    if (asked == life && !closed) {
                        look.accept(answer);
                    }
                },
                failure -> {
                    // It may have had an effect or not.
                });
    }
}
