package io.kvorum.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.simulation.client.SimulatedClient;
import io.kvorum.simulation.client.SimulatedUser;
import io.kvorum.simulation.history.AccessRules;
import io.kvorum.simulation.invariant.Violations;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Whether users get what their roles permit, and nothing else, when everything is healed and their rights stay as they are. */
final class RightsJudgement {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Set<ErrorCode> FINAL = Set.of(ErrorCode.PERMISSION_DENIED, ErrorCode.AUTH_FAILED);

    private final Simulation simulation;
    private final SimulatedNode node;
    private final AccessRules rules;
    private final Violations violations;

    /** @param node answers all calls; {@code rules} are those that it has */
    RightsJudgement(Simulation simulation, SimulatedNode node, AccessRules rules, Violations violations) {
        this.simulation = simulation;
        this.node = node;
        this.rules = rules;
        this.violations = violations;
    }

    void judge(List<SimulatedUser> users) {
        for (SimulatedUser user : users) {
            for (String key : SimulatedClient.keys()) {
                require(user, Permission.Type.READ, key, read(key));
                require(user, Permission.Type.WRITE, key, write(key));
            }
        }
    }

    private static Message read(String key) {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }

    /** Needs the right to write and writes nothing: the put is in the branch that does not run (R224). */
    private static Message write(String key) {
        PutRequest put =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return TxnRequest.newBuilder()
                .addFailure(RequestOp.newBuilder().setRequestPut(put))
                .build();
    }

    private void require(SimulatedUser user, Permission.Type need, String key, Message request) {
        boolean allowed = rules.allow(user.name(), need, key);
        Outcome outcome = new Outcome();
        simulation.runUntil(() -> outcome.isKnown(user, request), PATIENCE);
        if (outcome.answered != allowed) {
            violations.add(user.name() + (allowed ? " may " : " may not ") + need + " " + key + ", but got: "
                    + (outcome.answered ? "a successful response" : String.valueOf(outcome.refusal)));
        }
    }

    /** What came of a call, which is repeated as long as it fails for reasons that pass. */
    private final class Outcome {
        private boolean underWay;
        private boolean answered;
        private KvorumException refusal;

        boolean isKnown(SimulatedUser user, Message request) {
            boolean refused =
                    refusal != null && refusal.code().filter(FINAL::contains).isPresent();
            if (!underWay && !answered && !refused) {
                underWay = true;
                user.call(node, request, Reply.of(answer -> answered = true, failure -> {
                    refusal = failure;
                    underWay = false;
                }));
            }
            return answered || refused;
        }
    }
}
