package io.kvorum.simulation.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.Reply;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesResponse;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.simulation.invariant.Violations;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.consensus.LogProgress;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Gives one member of a healthy cluster a disk problem. The others must keep serving and expiring leases, and the member must report a
 * stall and recover without a restart.
 */
public final class ProgressCheck {
    private static final Duration HANG = Duration.ofSeconds(14);
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(40);
    private static final int SMALL_LOG_BYTES = 3_000;
    private static final int SMALL_LOG_PUTS = 100;
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("probe")).build();

    /** The disk problems. */
    public enum Trouble {
        LOG_HANGS,
        LOG_FULL,
        /** The log's disk is slow, and has room only if the member flushes its storage and truncates the log. */
        LOG_SMALL,
        STORAGE_HANGS,
        STORAGE_FULL
    }

    private final Simulation simulation;
    private final SimulatedUser user;
    private final Violations violations;
    private final Trouble trouble;
    private final SimulatedNode victim;
    private final SimulatedNode healthy;

    public ProgressCheck(
            Simulation simulation,
            SimulatedUser user,
            Violations violations,
            Trouble trouble,
            SimulatedNode victim,
            SimulatedNode healthy) {
        this.simulation = simulation;
        this.user = user;
        this.violations = violations;
        this.trouble = trouble;
        this.victim = victim;
        this.healthy = healthy;
    }

    /** Checks a random trouble. Returns false if the cluster cannot spare a voter, or its consensus does not report its progress. */
    public static boolean runAny(
            Simulation simulation, List<SimulatedNode> voters, SimulatedUser user, Violations violations) {
        if (voters.size() < 3
                || voters.stream()
                        .anyMatch(node -> node.consensus().logProgress().equals(LogProgress.IDLE))) {
            return false;
        }
        RandomGenerator random = simulation.random("disk trouble");
        Trouble trouble = Trouble.values()[random.nextInt(Trouble.values().length)];
        int victim = random.nextInt(voters.size());

        new ProgressCheck(
                        simulation,
                        user,
                        violations,
                        trouble,
                        voters.get(victim),
                        voters.get((victim + 1) % voters.size()))
                .run();
        return true;
    }

    public void run() {
        switch (trouble) {
            case LOG_HANGS -> victim.setSyncTime(HANG);
            case LOG_FULL -> victim.setLogFreeBytes(0);
            case LOG_SMALL -> {
                victim.setSyncTime(Duration.ofMillis(30));
                victim.setLogFreeBytes(SMALL_LOG_BYTES);
            }
            case STORAGE_HANGS -> blockStorage(HANG);
            case STORAGE_FULL -> {
                // A real storage accepts some more batches, and then blocks its writer.
                victim.setStorageFreeBytes(0);
                simulation.runFor(Duration.ofSeconds(1));
                blockStorage(HANG);
            }
        }
        if (trouble == Trouble.LOG_SMALL) {
            checkTruncation();
        } else {
            checkStall();
        }
        victim.setSyncTime(Duration.ZERO);
        victim.setLogFreeBytes(Long.MAX_VALUE);
        victim.setStorageFreeBytes(Long.MAX_VALUE);
        blockStorage(Duration.ZERO);
        require(eventually(() -> !isStalled() && call(victim, PUT).isPresent(), RECOVERY_LIMIT), "it did not recover");
    }

    private void blockStorage(Duration time) {
        victim.runtime().setLaneDelay("apply", time);
        victim.runtime().setLaneDelay("storage", time);
    }

    private void checkTruncation() {
        for (int i = 0; i < SMALL_LOG_PUTS; i++) {
            call(healthy, PUT);
            simulation.runFor(Duration.ofMillis(10));
        }
        require(eventually(() -> !victim.logIsFull(), LIMIT), "it did not make room in its log");
    }

    private void checkStall() {
        Optional<LeaseGrantResponse> lease =
                call(healthy, LeaseGrantRequest.newBuilder().setTTL(2).build());
        require(lease.isPresent(), "the others granted no lease");
        require(eventually(this::isStalled, LIMIT), "it reported no stall");
        require(eventually(() -> lease.isEmpty() || hasExpired(lease.get().getID()), LIMIT), "a lease did not expire");
        require(call(healthy, PUT).isPresent(), "the others accepted no put");
    }

    private boolean hasExpired(long lease) {
        Optional<LeaseLeasesResponse> all = call(healthy, LeaseLeasesRequest.getDefaultInstance());
        return all.isPresent() && all.get().getLeasesList().stream().noneMatch(one -> one.getID() == lease);
    }

    private boolean isStalled() {
        return victim.services()
                .find(NodeHealth.class)
                .flatMap(NodeHealth::stall)
                .isPresent();
    }

    private <A> Optional<A> call(SimulatedNode node, Message request) {
        List<Optional<A>> outcome = new ArrayList<>();
        user.call(
                node,
                request,
                Reply.<A>of(response -> outcome.add(Optional.of(response)), failure -> outcome.add(Optional.empty())));
        return simulation.runUntil(() -> !outcome.isEmpty(), LIMIT) ? outcome.get(0) : Optional.empty();
    }

    private boolean eventually(BooleanSupplier condition, Duration limit) {
        long end = simulation.nanoseconds() + limit.toNanos();
        while (simulation.nanoseconds() < end) {
            if (condition.getAsBoolean()) {
                return true;
            }
            simulation.runFor(Duration.ofMillis(250));
        }
        return false;
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            violations.add("liveness: member " + victim.id() + " had the trouble " + trouble + ", and " + otherwise);
        }
    }
}
