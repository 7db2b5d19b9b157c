package io.kvorum.simulation.fuzz;

import io.kvorum.simulation.fuzz.Step.Kind;
import io.kvorum.spi.MemberId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The end of a run: nothing fails any more. A new command must reach every member, and then a read must succeed at each. */
final class Recovery {
    static final String RULE = "liveness";

    /** Random timeouts make a failure after so many elections practically impossible. */
    static final int TIMEOUTS_MAX = 200;

    private static final int STEPS_PER_TICK_MAX = 100_000;

    private final FuzzedCluster cluster;
    private final Consumer<Step> execute;
    private final Deque<Packet> network = new ArrayDeque<>();
    private final int timeoutsMax;
    private int lastId;

    /** @param lastId no earlier step has a higher ID */
    Recovery(FuzzedCluster cluster, Consumer<Step> execute, int lastId, int timeoutsMax) {
        this.timeoutsMax = timeoutsMax;
        this.cluster = cluster;
        this.execute = execute;
        this.lastId = lastId;
    }

    /** Takes the messages that are sent from now on. The earlier ones are lost. */
    void sent(Packet packet) {
        network.add(packet);
    }

    void run() {
        forAll(Kind.CONDITION, 0);
        long before = cluster.checks.lastApplied();
        await(
                "applies no new command",
                process -> cluster.checks.lastCommand() > before && process.applied() > before,
                () -> {
                    MemberProcess leader = cluster.leader();
                    if (leader != null && cluster.checks.lastCommand() <= before) {
                        step(Kind.PROPOSE, leader.id, 1);
                    }
                });
        await("neither completes nor fails a read", process -> !process.requests.hasOpenReads(), () -> {});
        int firstRead = lastId + 1;
        Predicate<MemberProcess> hasRead = process -> process.requests.lastCompletedRead() >= firstRead;
        // One read at a time, because a protocol may repeat all open reads at every tick.
        await(
                "completes no read",
                hasRead,
                () -> members().stream()
                        .filter(process -> !hasRead.test(process) && !process.requests.hasOpenReads())
                        .forEach(process -> step(Kind.READ, process.id, 0)));
    }

    private void await(String failure, Predicate<MemberProcess> done, Runnable request) {
        for (int tick = 0; tick < timeoutsMax * Setup.ELECTION_TICKS; tick++) {
            request.run();
            settle();
            if (members().stream().allMatch(done)) {
                return;
            }
            forAll(Kind.TICK, 1);
            settle();
        }
        throw new Violation(
                RULE,
                "member "
                        + members().stream()
                                .filter(done.negate())
                                .map(process -> process.id)
                                .toList() + " " + failure + " within " + timeoutsMax
                        + " election timeouts after the last fault");
    }

    /** A removed member may never learn of its removal. */
    private List<MemberProcess> members() {
        List<MemberId> removed = cluster.checks.membershipAt(Long.MAX_VALUE).removed();
        return cluster.running().stream()
                .filter(process -> !removed.contains(process.id))
                .toList();
    }

    private void settle() {
        int first = lastId;
        for (int before = -1; before != lastId; ) {
            before = lastId;
            while (!network.isEmpty() && lastId - first < STEPS_PER_TICK_MAX) {
                Packet packet = network.remove();
                execute.accept(new Step(++lastId, Kind.DELIVER, packet.to(), 0, packet, false));
            }
            for (MemberProcess process : List.copyOf(cluster.running())) {
                if (process.hasUnsynced()) {
                    step(Kind.SYNC, process.id, Integer.MAX_VALUE);
                } else if (process.hasTasks()) {
                    step(Kind.WORK, process.id, 0);
                }
            }
            if (lastId - first >= STEPS_PER_TICK_MAX) {
                throw new Violation(RULE, "the members never stop sending, although no time passes");
            }
        }
    }

    private void forAll(Kind kind, int argument) {
        List.copyOf(cluster.running()).forEach(process -> step(kind, process.id, argument));
    }

    private void step(Kind kind, MemberId member, int argument) {
        execute.accept(new Step(++lastId, kind, member, argument, null, false));
    }
}
