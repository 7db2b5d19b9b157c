package io.kvorum.e2e.healing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts a cluster again and again, with random wipes, late mounts and start orders. Each sequence must end with one cluster that has
 * every acknowledged write. {@code kvorum.accidents.sequences} sets their number for each kind of cluster, and
 * {@code kvorum.accidents.seed} chooses them.
 */
@Tag("deep")
final class RandomAccidentsIT {

    private static final Logger LOG = LoggerFactory.getLogger(RandomAccidentsIT.class);

    @Test
    void everySequenceEndsWithOneClusterOfThreeFounders(@TempDir Path directory) {
        runSequences(3, directory);
    }

    @Test
    void everySequenceEndsWithOneClusterOfOneFounder(@TempDir Path directory) {
        runSequences(1, directory);
    }

    private static void runSequences(int founders, Path directory) {
        Random random = new Random(Long.getLong("kvorum.accidents.seed", 1) + founders);
        try (Machines cluster = new Machines(directory, 3, "http")) {
            List<String> flags = List.of(cluster.initialCluster(founders), cluster.joinAll());
            cluster.start(flags);
            for (int sequence = 1; sequence <= Integer.getInteger("kvorum.accidents.sequences", 1); sequence++) {
                cluster.killAll();
                LOG.info("{} founders, sequence {}: {}", founders, sequence, restart(cluster, flags, random));
                cluster.assertOneCluster(cluster.all());
            }
        }
    }

    /**
     * One machine is the victim: it is wiped, or its volume appears only after it has been replaced. The volumes of the others appear
     * before the last machine starts, because three empty directories at once are a new cluster.
     */
    private static List<String> restart(Machines cluster, List<String> flags, Random random) {
        List<String> events = new ArrayList<>();
        List<Machine> order = new ArrayList<>(cluster.all());
        Collections.shuffle(order, random);
        Machine victim = order.get(random.nextInt(order.size()));
        boolean wiped = random.nextBoolean();
        List<Machine> late = new ArrayList<>();
        for (Machine machine : order) {
            if (machine.equals(order.get(order.size() - 1))) {
                Collections.shuffle(late, random);
                late.forEach(Machine::mount);
                late.forEach(mounted -> events.add("mount " + mounted.name()));
                late.clear();
            }
            boolean unmounted = machine.equals(victim) ? !wiped : random.nextBoolean();
            if (machine.equals(victim) && wiped) {
                events.add("wipe " + machine.name());
                machine.wipe();
            } else if (unmounted) {
                machine.unmount();
                late.addAll(machine.equals(victim) ? List.of() : List.of(machine));
            }
            events.add("start " + machine.name() + (unmounted ? " unmounted" : ""));
            machine.start(flags);
            machine.awaitLog("using plug-in");
            cluster.tryWrite(machine);
        }
        late.forEach(Machine::mount);
        if (!wiped) {
            cluster.assertOneCluster(cluster.all());
            events.add("mount " + victim.name());
            victim.mount();
            victim.awaitLog("was replaced while the member was running.*serving client traffic");
        }
        return events;
    }
}
