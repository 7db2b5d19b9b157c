package io.kvorum.simulation.client;

import com.google.protobuf.ByteString;
import io.kvorum.api.Kv;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.RangeStreamAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.simulation.history.Observation;
import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads all keys of the {@linkplain SimulatedClient clients} again and again, as a stream of chunks (R40). */
public final class SimulatedStreamReader extends SimulatedVisitor {
    private static final int PAUSE_MILLISECONDS_MAX = 1_000;

    private final SimulatedUser user;
    private final List<Observation> observations = new ArrayList<>();
    private long streams;

    /** @param user who may read everything */
    public SimulatedStreamReader(Simulation simulation, Fleet fleet, SimulatedUser user) {
        super(simulation, fleet, "stream reader", PAUSE_MILLISECONDS_MAX);
        this.user = user;
    }

    @Override
    void visit(SimulatedNode node) {
        user.enterBriefly(node, context -> new Reading().begin(node, context));
    }

    /** What came after a revision may be lost. */
    public void forgetAfter(long revision) {
        observations.removeIf(observation -> observation.revision() > revision);
    }

    /** One for each key and stream, also for keys that were not there. */
    public List<Observation> observations() {
        return observations;
    }

    /** Streams that came to their end. */
    public long streams() {
        return streams;
    }

    private final class Reading implements EagerSink<RangeStreamAnswer> {
        private final long asked = simulation.nanoseconds();
        private final Map<String, KeyValue> rows = new HashMap<>();
        private long revision;

        void begin(SimulatedNode node, RequestContext context) {
            RangeRequest request = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key-"))
                    .setRangeEnd(ByteString.copyFromUtf8("key."))
                    .build();
            node.services().find(Kv.class).orElseThrow().rangeStream(context, request, this);
        }

        @Override
        public boolean offer(RangeStreamAnswer chunk) {
            chunk.range()
                    .toMessage()
                    .getKvsList()
                    .forEach(row -> rows.put(row.getKey().toStringUtf8(), row));
            if (chunk.range().header() != null) {
                revision = chunk.range().header().revision();
            }
            return true;
        }

        @Override
        public void complete() {
            streams++;
            for (String key : SimulatedClient.keys()) {
                KeyValue row = rows.get(key);
                observations.add(new Observation.Read(
                        asked,
                        simulation.nanoseconds(),
                        key,
                        row == null ? null : row.getValue().toStringUtf8(),
                        row == null ? 0 : row.getModRevision(),
                        revision));
            }
        }

        @Override
        public void fail(KvorumException failure) {
            user.isToLogIn(failure.text());
        }
    }
}
