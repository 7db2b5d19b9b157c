package io.kvorum.simulation;

import com.google.protobuf.ByteString;
import io.kvorum.api.Reply;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.simulation.client.FirstUsers;
import io.kvorum.simulation.client.ProgressCheck;
import io.kvorum.simulation.invariant.Recorder;
import io.kvorum.simulation.invariant.Violations;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.network.SimulatedNetwork;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** What must hold of the members themselves when everything is healed and quiet. */
final class Judgement {
    /** Value of the put by which every member shows that it can write again. */
    static final String PROBE = "probe";

    private static final Duration PROGRESS_LIMIT = Duration.ofSeconds(20);
    private static final Duration TRANSFER_LIMIT = Duration.ofSeconds(20);
    private static final Duration TRANSFER_PATIENCE = Duration.ofSeconds(2);
    private static final Duration AGREEMENT_LIMIT = Duration.ofSeconds(20);

    /** Time for an election. */
    private static final Duration PARTITION_STEP = Duration.ofSeconds(3);

    private final Simulation simulation;
    private final List<SimulatedNode> nodes;
    private final FirstUsers users;
    private final Recorder recorder;
    private final Violations violations;

    Judgement(
            Simulation simulation,
            List<SimulatedNode> nodes,
            FirstUsers users,
            Recorder recorder,
            Violations violations) {
        this.simulation = simulation;
        this.nodes = nodes;
        this.users = users;
        this.recorder = recorder;
        this.violations = violations;
    }

    /** A put through some member comes through, and every member applies it. */
    void requireProgress() {
        boolean[] written = new boolean[1];
        String[] failure = new String[1];
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("probe"))
                .setValue(ByteString.copyFromUtf8(PROBE))
                .build();
        // A learner takes no puts.
        SimulatedNode node = voter();
        if (!node.isServing()) {
            violations.add("liveness: member " + node.id() + " does not serve although all faults were healed");
            return;
        }
        users.root().call(node, put, Reply.of(answer -> written[0] = true, refusal -> failure[0] = refusal.text()));
        if (!simulation.runUntil(() -> written[0], PROGRESS_LIMIT)) {
            String answer = failure[0] == null ? "no response" : failure[0];
            violations.add("liveness: a put through member " + node.id()
                    + " did not succeed although all faults were healed: " + answer + membersNow());
        }
    }

    /** See {@link ProgressCheck}. */
    void requireProgressDespiteDiskTrouble(Coverage coverage) {
        if (violations.isEmpty()) {
            List<SimulatedNode> voters = nodes.stream()
                    .filter(node -> recorder.committed().membership().voters().contains(node.id()))
                    .toList();
            if (ProgressCheck.runAny(simulation, voters, users.root(), violations)) {
                coverage.count("progress checks");
            }
        }
    }

    /**
     * Leaves the leader with each possible number of members, and writes; the recorder notices if a new leader misses that. Random faults
     * rarely hit the one partition that exposes quorums which only just fail to intersect.
     */
    void requireIntersectingQuorums(SimulatedNetwork network, Trace trace) {
        PutRequest put =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(PROBE)).build();
        Consumer<SimulatedNode> write = node -> users.root().call(node, put, Reply.of(response -> {}, failure -> {}));
        for (int size = 1; size < nodes.size() && violations.isEmpty(); size++) {
            List<MemberId> leaderFirst = nodes.stream()
                    .sorted(Comparator.comparing(node -> !leads(node)))
                    .map(SimulatedNode::id)
                    .toList();
            List<MemberId> side = leaderFirst.subList(0, size);
            for (MemberId other : leaderFirst.subList(size, nodes.size())) {
                side.forEach(member -> network.cut(member, other));
                side.forEach(member -> network.cut(other, member));
            }
            trace.fault(side, "fault: members " + side + " are cut off from the others");
            // One write, so that a stale leader soon has the longer log and commits over it.
            nodes.stream().filter(Judgement::leads).forEach(write);
            // A new leader that cannot commit on its own side would soon step down.
            simulation.runUntil(
                    () -> nodes.stream().anyMatch(node -> !side.contains(node.id()) && leads(node)), PARTITION_STEP);
            simulation.runFor(Duration.ofMillis(10));
            trace.say("the partition ends");
            network.heal();
            // Not through the old leader's side, whose log could get ahead of the new leader's again.
            nodes.stream().filter(node -> !side.contains(node.id())).forEach(write);
            simulation.runFor(PARTITION_STEP);
        }
    }

    private SimulatedNode voter() {
        return nodes.stream()
                .filter(any -> recorder.committed().membership().voters().contains(any.id()))
                .findFirst()
                .orElseThrow();
    }

    /** How the members stand: what one looks for first when nothing goes on. */
    private String membersNow() {
        StringBuilder text = new StringBuilder();
        for (SimulatedNode node : nodes) {
            text.append("; member ")
                    .append(node.id())
                    .append(" in incarnation ")
                    .append(node.lives());
            if (!node.isAlive()) {
                text.append(" is down");
                continue;
            }
            ConsensusStatus status = node.consensus().status();
            text.append(" is ").append(status.role()).append(" of term ").append(status.term());
            text.append(", commit ").append(status.commitIndex()).append(" of ").append(status.lastIndex());
            status.peers()
                    .forEach(peer ->
                            text.append(", ").append(peer.id()).append(" has ").append(peer.matchIndex()));
            text.append(node.isServing() ? "" : ", does not serve");
        }
        return text.toString();
    }

    /** Whoever votes can lead: leadership goes round. Nothing is asked of members that have broken a promise before. */
    void requireEveryVoterCanLead() {
        if (!violations.isEmpty()) {
            return;
        }
        for (MemberId voter : recorder.committed().membership().voters()) {
            SimulatedNode heir = nodes.stream()
                    .filter(node -> node.id().equals(voter))
                    .findFirst()
                    .orElseThrow();
            long end = simulation.nanoseconds() + TRANSFER_LIMIT.toNanos();
            while (!leads(heir) && simulation.nanoseconds() < end && violations.isEmpty()) {
                nodes.stream()
                        .filter(Judgement::leads)
                        .findFirst()
                        .ifPresent(leader -> leader.consensus().transferLeadership(voter));
                simulation.runUntil(() -> leads(heir), TRANSFER_PATIENCE);
            }
            if (!leads(heir)) {
                violations.add("liveness: leadership could not be transferred to member " + voter + membersNow());
                return;
            }
        }
    }

    private static boolean leads(SimulatedNode node) {
        return node.consensus().status().role() == ConsensusStatus.Role.LEADER;
    }

    /** Users get what they may have, and nothing else. */
    void requireRights() {
        if (violations.isEmpty()) {
            SimulatedNode node = voter();
            new RightsJudgement(simulation, node, recorder.accesses().present(node.id()), violations)
                    .judge(users.others());
        }
    }

    /** All members have applied the same entries, and have the same rows. */
    void requireEqualStates() {
        if (!simulation.runUntil(this::statesAreEqual, AGREEMENT_LIMIT)) {
            describeDifference();
        }
    }

    private boolean statesAreEqual() {
        // Looking is expensive: first whether all have applied everything, which is cheap.
        long last = recorder.committed().lastIndex();
        for (SimulatedNode node : nodes) {
            if (node.consensus().status().commitIndex() != last) {
                return false;
            }
        }
        if (simulation.steps() % 64 != 0) {
            return false;
        }
        return nodes.stream().skip(1).allMatch(node -> sameRows(node, nodes.get(0)));
    }

    private static boolean sameRows(SimulatedNode one, SimulatedNode other) {
        for (Keyspace keyspace : EngineRows.keyspaces()) {
            try (RowCursor ours = scan(one, keyspace);
                    RowCursor others = scan(other, keyspace)) {
                if (!sameRows(ours, others)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean sameRows(RowCursor ours, RowCursor others) {
        while (ours.next()) {
            if (!others.next()
                    || !ours.key().equals(others.key())
                    || !ours.value().equals(others.value())) {
                return false;
            }
        }
        return !others.next();
    }

    private static RowCursor scan(SimulatedNode node, Keyspace keyspace) {
        return node.storage().scan(keyspace, KeyRange.ALL, false, Integer.MAX_VALUE);
    }

    private void describeDifference() {
        Map<Bytes, Bytes> first = rows(nodes.get(0));
        for (SimulatedNode node : nodes) {
            Map<Bytes, Bytes> rows = rows(node);
            long different = rows.entrySet().stream()
                    .filter(row -> !row.getValue().equals(first.get(row.getKey())))
                    .count();
            violations.add("states differ: member " + node.id() + " has " + rows.size() + " rows, of which "
                    + different + " differ from those of member " + nodes.get(0).id() + ", at commit index "
                    + node.consensus().status().commitIndex() + " of "
                    + recorder.committed().lastIndex());
        }
    }

    /** All rows; the name of the keyspace stands before each key. */
    private static Map<Bytes, Bytes> rows(SimulatedNode node) {
        Map<Bytes, Bytes> rows = new TreeMap<>();
        for (Keyspace keyspace : EngineRows.keyspaces()) {
            try (RowCursor cursor = scan(node, keyspace)) {
                while (cursor.next()) {
                    byte[] name = Bytes.utf8(keyspace.name() + "/").toByteArray();
                    byte[] key = Arrays.copyOf(name, name.length + cursor.key().length());
                    cursor.key().copyTo(key, name.length);
                    rows.put(Bytes.wrap(key), Bytes.wrap(cursor.value().toByteArray()));
                }
            }
        }
        return rows;
    }
}
