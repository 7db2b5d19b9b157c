package io.kvorum.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.journal.SimulatedConnections.Trouble;
import io.kvorum.tck.cluster.ClusterMember;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replicas start, stop, crash and return on a few shared addresses, while the database fails in all the ways that it can. */
@Tag("slow")
final class ReplicaChurnTest {
    private static final int ADDRESSES = 5;
    private static final int STEPS = 80;
    private static final List<Trouble> TROUBLES = List.of(Trouble.values());

    private final Map<String, ClusterMember> running = new TreeMap<>();
    private final List<ClusterMember> directories = new ArrayList<>();

    static LongStream seeds() {
        long base = Long.getLong("kvorum.sim.base", 20_261_226);
        return LongStream.range(base, base + 10 * Long.getLong("kvorum.sim.times", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theListEndsWithExactlyTheLiveReplicas(long seed) {
        Replicas replicas = new Replicas(seed);
        Random random = new Random(seed);
        running.put("first", replicas.start("first"));
        for (int step = 0; step < STEPS; step++) {
            String host = random.nextInt(10) == 0 ? "first" : "host" + random.nextInt(ADDRESSES);
            switch (random.nextInt(6)) {
                case 0 -> replicas.connections.set(TROUBLES.get(random.nextInt(TROUBLES.size())), true);
                case 1 ->
                    replicas.connections.setUnreachable(member ->
                            running.containsKey(host) && running.get(host).id().equals(member));
                case 2, 3 -> heal(replicas);
                default -> toggle(replicas, host, random);
            }
            for (ClusterMember member : running.values()) {
                member.propose("step " + step + " at " + member);
            }
            replicas.cluster.runFor(Duration.ofMillis(random.nextInt(4_000)));
        }
        heal(replicas);
        running.put("last", replicas.start("last"));
        replicas.cluster.runFor(Duration.ofSeconds(20));

        assertThat(replicas.halts).isEmpty();
        ClusterMember[] live = running.values().toArray(ClusterMember[]::new);
        replicas.awaitMembers(live);
        ClusterMember leader = replicas.cluster.awaitLeader();
        int before = leader.machine().commandCount();
        running.values().forEach(member -> member.propose("finally at " + member));
        replicas.cluster.awaitCommands(before + live.length, live);
        assertThat(replicas.cluster.history().violations()).isEmpty();
        assertThat(leader.machine().applied().membership().removed()).isEmpty();
        assertThat(replicas.connections.database().registrations()).hasSameSizeAs(live);
    }

    private static void heal(Replicas replicas) {
        replicas.connections.setUnreachable(member -> false);
        for (Trouble trouble : TROUBLES) {
            replicas.connections.set(trouble, false);
        }
    }

    /** Ends the process at an address, or starts one there, with a new data directory or an old one. */
    private void toggle(Replicas replicas, String host, Random random) {
        ClusterMember old = running.remove(host);
        if (old != null) {
            if (random.nextBoolean()) {
                old.stop();
            } else {
                old.crash(CrashLoss.RANDOM);
            }
            directories.add(old);
            return;
        }
        // A process that cannot reach the database exits, so these start when it can
        heal(replicas);
        if (directories.isEmpty() || random.nextBoolean()) {
            running.put(host, replicas.start(host));
        } else {
            ClusterMember returning = directories.remove(random.nextInt(directories.size()));
            replicas.restart(returning, host);
            running.put(host, returning);
        }
    }
}
