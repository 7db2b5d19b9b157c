package io.kvorum.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.archive.ArchivedCluster.Leader;
import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.ArchiveKey;
import io.kvorum.archive.format.ArchiveObject;
import io.kvorum.archive.store.MemoryStore;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportedEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One seeded life of an archive, with a record of every state that its clusters had. No two clusters have the same revision. */
final class AccidentRun {
    private static final int ACCIDENTS = 6;
    private static final Pattern OVERRIDE = Pattern.compile("--archive-accept=(\\S+)");

    private static final List<Duration> SKEWS = List.of(
            Duration.ofDays(-1), Duration.ofSeconds(-5), Duration.ZERO, Duration.ofSeconds(5), Duration.ofDays(1));

    private enum Accident {
        OUTAGE,
        FULL_STORE,
        MOUNT_GONE,
        OLD_COPY_OF_THE_ARCHIVE,
        DAMAGED_OBJECT,
        DELETED_OBJECT,
        RESTART,
        NEW_LEADER,
        LONG_IDLE_TIME,
        CLOCK_JUMP,
        KEY_ROTATION,
        EMPTY_CLUSTER_WITH_THE_SAME_FLAGS,
        RESTORE
    }

    private final Random random;
    private final FailingStore store = new FailingStore();
    private final Map<ConfigKey<?>, String> settings = new HashMap<>();
    private final List<ArchivedCluster> clusters = new ArrayList<>();
    private final Map<ExportPosition, Long> hashes = new HashMap<>();
    private final NavigableSet<Long> deletions = new TreeSet<>();
    private final Set<String> damaged = new TreeSet<>();
    private final List<Accident> accidents = new ArrayList<>();
    private final List<ArchiveKey> keys;
    private Archive archive;
    private Map<String, byte[]> copy = Map.of();
    private Leader leader;
    private boolean hasSession;
    private String refusal = "";

    AccidentRun(long seed, List<ArchiveKey> keys) {
        this.keys = keys;
        random = new Random(new SplittableRandom(seed).nextLong());
        archive = new Archive(store, random.nextInt(3) == 0 ? keys.get(0) : null);
        settings.put(ArchiveSettings.BASE_INTERVAL, random.nextBoolean() ? "5s" : "24h");
        settings.put(ArchiveSettings.RETENTION, random.nextBoolean() ? "15s" : "24h");
        settings.put(ArchiveSettings.READ_BACK_INTERVAL, random.nextBoolean() ? "4s" : "20s");
        clusters.add(new ArchivedCluster(store));
        record();
        leader = newLeader();
    }

    Archive archive() {
        return archive;
    }

    boolean hadWrongClock() {
        return accidents.contains(Accident.CLOCK_JUMP);
    }

    ArchivedCluster cluster() {
        return clusters.get(clusters.size() - 1);
    }

    List<ArchivedCluster> clusters() {
        return clusters;
    }

    ArchivedCluster clusterAt(ExportPosition position) {
        return clusters.get((int) (position.revision() / 1000));
    }

    long hashAt(ExportPosition position) {
        return Objects.requireNonNull(hashes.get(position), "no cluster had this position");
    }

    /** The revisions that deleted keys. */
    NavigableSet<Long> deletions() {
        return deletions;
    }

    /** The names of the objects that were damaged at some time. */
    Set<String> damaged() {
        return damaged;
    }

    void applyAccidents() throws IOException {
        run(3, true);
        for (int i = 0; i < ACCIDENTS; i++) {
            Accident accident = Accident.values()[random.nextInt(Accident.values().length)];
            accidents.add(accident);
            apply(accident);
            if (random.nextInt(3) == 0) {
                copy = new TreeMap<>(store.objects);
            }
            run(random.nextInt(7), true);
        }
        store.isFull = false;
        store.isUnreachable = false;
    }

    private void apply(Accident accident) throws IOException {
        switch (accident) {
            case OUTAGE -> store.isUnreachable = !store.isUnreachable;
            case FULL_STORE -> store.isFull = !store.isFull;
            case MOUNT_GONE -> unmountForAWhile();
            case OLD_COPY_OF_THE_ARCHIVE -> {
                stop();
                if (!copy.isEmpty()) {
                    store.objects.clear();
                    store.objects.putAll(copy);
                }
            }
            case DAMAGED_OBJECT ->
                anyObject().ifPresent(name -> {
                    store.damage(name);
                    damaged.add(name);
                });
            case DELETED_OBJECT -> anyObject().ifPresent(store.objects::remove);
            case RESTART, NEW_LEADER -> {
                stop();
                leader = newLeader();
                if (accident == Accident.RESTART) {
                    cluster().dropHistory();
                }
            }
            case CLOCK_JUMP -> cluster().runtime.setWallSkew(SKEWS.get(random.nextInt(SKEWS.size())));
            case KEY_ROTATION -> {
                stop();
                commit();
                if (archive.key() != null) {
                    archive = new Archive(store, keys.get(1 - keys.indexOf(archive.key())));
                }
                leader = newLeader();
            }
            case LONG_IDLE_TIME -> run(30, false);
            case EMPTY_CLUSTER_WITH_THE_SAME_FLAGS -> startEmptyCluster();
            case RESTORE -> {
                stop();
                clusters.add(new ArchivedCluster(store, 1000L * clusters.size(), age()));
                settings.put(ArchiveSettings.ACCEPT, cluster().consent());
                record();
                leader = newLeader();
            }
        }
    }

    private Optional<String> anyObject() {
        return store.objects.keySet().stream()
                .skip(random.nextInt(Math.max(1, store.objects.size())))
                .findFirst();
    }

    private void unmountForAWhile() {
        if (cluster().remembered.isPresent()) {
            stop();
            Map<String, byte[]> mounted = new TreeMap<>(store.objects);
            store.objects.clear();
            run(2, true);
            assertThat(store.objects).as("the empty mount point").isEmpty();
            store.objects.putAll(mounted);
        }
    }

    private void startEmptyCluster() {
        if (store.objects.keySet().stream().anyMatch(this::isIntactBase)
                && store.objects.keySet().stream().noneMatch(name -> name.endsWith(".damaged"))) {
            Map<String, byte[]> before = new TreeMap<>(store.objects);
            assertThatThrownBy(
                            () -> new ArchivedCluster(store, 0, age()).new Leader(archive, ArchivedCluster.ID, settings)
                                    .start())
                    .isInstanceOf(IOException.class);
            assertThat(store.objects).isEqualTo(before);
        }
    }

    /** Shortly after the current cluster's last second. */
    private Duration age() {
        return Duration.ofNanos(cluster().simulation.nanoseconds()).plusMillis(500);
    }

    private Leader newLeader() {
        return cluster().new Leader(archive, ArchivedCluster.ID, settings);
    }

    /** Runs until the damage has been found and repaired, and overrides a refusal as an operator would. */
    void heal() {
        run(2, true);
        for (int round = 0; round < 2; round++) {
            Matcher override = OVERRIDE.matcher(refusal);
            if (!hasSession && override.find()) {
                settings.put(ArchiveSettings.ACCEPT, override.group(1));
                leader = newLeader();
            }
            run(45, false);
        }
    }

    /** Plays the server, which restarts a failed session. */
    private void run(int seconds, boolean isWriting) {
        for (int second = 0; second < seconds; second++) {
            boolean hadBase = hasIntactBase();
            try {
                if (!hasSession) {
                    hasSession = true;
                    leader.start();
                }
                leader.idle(1);
                if (isWriting) {
                    leader.exporter.export(List.of(commit()));
                }
                if (!leader.failures.isEmpty()) {
                    stop();
                }
            } catch (IOException failure) {
                refusal = String.valueOf(failure.getMessage());
                stop();
                cluster().simulation.runFor(Duration.ofSeconds(1));
                if (isWriting) {
                    commit();
                }
            }
            assertThat(hasIntactBase() || !hadBase)
                    .as("the last intact base snapshot remains")
                    .isTrue();
        }
    }

    private boolean hasIntactBase() {
        return store.objects.keySet().stream().anyMatch(this::isIntactBase);
    }

    private boolean isIntactBase(String name) {
        if (!name.contains("/base/") || name.endsWith(".damaged")) {
            return false;
        }
        if (!damaged.contains(name)) {
            return true;
        }
        MemoryStore reachable = new MemoryStore();
        reachable.objects.putAll(store.objects);
        try {
            return new Archive(reachable, archive.key())
                    .findDamage(new ArchiveObject(name, 0, cluster().position(), 0))
                    .isEmpty();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private ExportedEntry commit() {
        boolean hasKeys = !deletions.contains(cluster().position().revision());
        ExportedEntry entry;
        if (hasKeys && random.nextInt(6) == 0) {
            entry = cluster().commitDeletion();
            deletions.add(entry.position().revision());
        } else {
            entry = cluster().commit();
        }
        record();
        return entry;
    }

    private void record() {
        hashes.put(cluster().position(), ArchivedCluster.hash(cluster().state));
    }

    private void stop() {
        leader.exporter.stop();
        leader.failures.clear();
        hasSession = false;
    }

    @Override
    public String toString() {
        return accidents.toString();
    }
}
