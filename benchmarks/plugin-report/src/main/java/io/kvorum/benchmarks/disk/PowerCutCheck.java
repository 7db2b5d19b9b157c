package io.kvorum.benchmarks.disk;

import static com.google.common.base.Preconditions.checkArgument;

import io.kvorum.benchmarks.disk.CutSeries.Activity;
import io.kvorum.benchmarks.report.model.Check;
import io.kvorum.benchmarks.report.model.Configuration;
import io.kvorum.benchmarks.report.model.Section;
import io.kvorum.benchmarks.report.model.Section.Gap;
import io.kvorum.benchmarks.report.model.Subject;
import io.kvorum.benchmarks.result.Table;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Cuts the power of a server's disks, and checks that it recovers every acknowledged put and deletion. */
public final class PowerCutCheck implements Check {
    private static final int DEFAULT_CUTS = 40;
    /** Enough to find a removed fsync in each of the shipped plug-ins. */
    private static final int CONCLUSIVE_CUTS = 20;

    private static final int CONCLUSIVE_SNAPSHOT_CUTS = 2;

    private static final String LIMITS =
            " These cuts cannot show the effects of partial write-back, where only some unsynced pages reach the disk,"
                    + " or of a drive that tears or reorders writes. Data outside the data and log directories does not lose power.";
    /** Leaves time for the last cut to finish within three minutes. */
    private static final Duration DEFAULT_TIME = Duration.ofSeconds(165);

    @Option(
            names = "--cuts",
            description = "Power cuts for each configuration. Default: 20, and up to 40 within 3 minutes in total.")
    private @Nullable Integer cuts;

    @Option(
            names = "--snapshot-cuts",
            description = "Further cuts, each after a follower has installed a snapshot. Default: ${DEFAULT-VALUE}.")
    private int snapshotCuts = CONCLUSIVE_SNAPSHOT_CUTS;

    @Option(
            names = "--seed",
            description =
                    "Seed for the writes and the moments of the power cuts; thread timing still varies. Default: random.")
    private long seed = ThreadLocalRandom.current().nextInt(1_000_000);

    @Option(
            names = "--file-systems",
            split = ",",
            description = "File systems for the power cuts, which alternate every 10 cuts. Default: ext4,xfs.")
    private List<FileSystemType> fileSystems = List.of(FileSystemType.values());

    /** The results of one candidate, which is not tested further after a failure. */
    private static final class CutResults {
        final List<Activity> cuts = new ArrayList<>();
        final Map<FileSystemType, Integer> cutsByType = new EnumMap<>(FileSystemType.class);
        Optional<Section.Failure> failure = Optional.empty();
        long writes;
        int snapshots;
    }

    @Override
    public String name() {
        return "power-cuts";
    }

    @Override
    public void configure() {
        checkArgument(cuts == null || cuts >= 1, "--cuts must be at least 1");
        checkArgument(snapshotCuts >= 0, "--snapshot-cuts must not be negative");
        checkArgument(!fileSystems.isEmpty(), "--file-systems must not be empty");
    }

    @Override
    public Section run(Subject subject, Consumer<String> progress) throws IOException, InterruptedException {
        long end = System.nanoTime() + DEFAULT_TIME.toNanos();
        Optional<String> obstacle = obstacle();
        if (obstacle.isPresent()) {
            return Section.notRun(obstacle.get());
        }
        List<Section.Failure> failures = new ArrayList<>();
        Table table = Table.of(
                "Cuts",
                "configuration",
                "result",
                "acknowledged writes",
                fileSystems.stream().map(type -> "on " + type),
                Stream.of(Activity.values()).map(activity -> "during " + activity.label));
        int total = 0;
        List<Gap> gaps = new ArrayList<>();
        if (cuts != null && cuts < CONCLUSIVE_CUTS || snapshotCuts < CONCLUSIVE_SNAPSHOT_CUTS) {
            gaps.add(new Gap(
                    "Too few cuts: a verdict needs --cuts=" + CONCLUSIVE_CUTS + " and --snapshot-cuts="
                            + CONCLUSIVE_SNAPSHOT_CUTS + ".",
                    true));
        }
        for (ServerCommand candidate : subject.candidates()) {
            long now = System.nanoTime();
            CutResults results = cut(
                    subject,
                    candidate,
                    now
                            + (end - now)
                                    / (subject.candidates().size()
                                            - table.rows().size()),
                    progress);
            results.failure.ifPresent(failures::add);
            table.add(
                    candidate.name(),
                    results.failure.isEmpty() ? "no loss" : "failed",
                    results.writes,
                    fileSystems.stream().map(type -> results.cutsByType.getOrDefault(type, 0)),
                    Stream.of(Activity.values()).map(activity -> Collections.frequency(results.cuts, activity)));
            total += results.cuts.size();
            if (results.failure.isEmpty()
                    && results.snapshots < Collections.frequency(results.cuts, Activity.SNAPSHOT)) {
                gaps.add(new Gap(candidate.name()
                        + ": a follower caught up without a snapshot, so no cut followed an installation."
                        + " Choose settings with which the consensus releases its log sooner."));
            }
        }
        String summary = "Power cuts: " + total + ", with seed " + seed
                + ". A cut discards all unsynced data of all members, and the server must then recover every acknowledged put and deletion."
                + (failures.isEmpty() ? "" : " If it lost data, a file or a directory was probably not synced.")
                + LIMITS;
        return new Section(summary, gaps, failures, List.of(table));
    }

    /** Why this machine cannot cut the power of a file system; empty if it can. */
    public Optional<String> obstacle() {
        return PrivateMounts.obstacle(fileSystems, "xfs_io");
    }

    private CutResults cut(Subject subject, ServerCommand candidate, long deadline, Consumer<String> progress)
            throws IOException, InterruptedException {
        CutResults results = new CutResults();
        for (int number = 0; continues(results, deadline); number++) {
            Stream<Activity> activities = IntStream.range(0, CutSeries.CUTS)
                    .mapToObj(Activity::of)
                    .takeWhile(next -> continues(results, deadline));
            runSeries(subject, candidate, number, results, progress, activities);
        }
        if (subject.configuration(candidate).allowsOtherMembers()) {
            ServerCommand cluster = candidate.withMembers(Math.max(candidate.members(), Configuration.CLUSTER_MEMBERS));
            for (int number = 0; number < snapshotCuts && results.failure.isEmpty(); number++) {
                runSeries(subject, cluster, number, results, progress, Stream.of(Activity.SNAPSHOT));
            }
        }
        return results;
    }

    private void runSeries(
            Subject subject,
            ServerCommand command,
            int number,
            CutResults results,
            Consumer<String> progress,
            Stream<Activity> activities)
            throws IOException, InterruptedException {
        FileSystemType type = fileSystems.get(number % fileSystems.size());
        boolean usesWal = subject.configuration(command).usesWal();
        try (PrivateMounts mounts = new PrivateMounts();
                CutSeries series = new CutSeries(command, usesWal, mounts, type, seed + number, progress)) {
            for (Iterator<Activity> remaining = activities.iterator(); remaining.hasNext(); ) {
                Activity activity = remaining.next();
                results.cuts.add(activity);
                results.cutsByType.merge(type, 1, Integer::sum);
                String situation = "power cut " + results.cuts.size() + " on " + type + " during " + activity.label;
                progress.accept(command.name() + ": " + situation);
                try {
                    series.cutDuring(activity);
                } catch (Violation violation) {
                    // The replay begins with the failed series, and makes more cuts because thread timing varies.
                    String options = "--seed=" + (seed + number) + " --file-systems=" + type + " --cuts="
                            + (activity == Activity.SNAPSHOT ? 1 : CONCLUSIVE_CUTS);
                    results.failure = Optional.of(
                            series.cluster.failure(situation, violation, subject.replayCommand(this, options)));
                }
            }
            results.writes += series.cluster.ledger.count();
            results.snapshots += series.snapshots;
        }
    }

    private boolean continues(CutResults results, long deadline) {
        int byDefault = System.nanoTime() < deadline ? DEFAULT_CUTS : CONCLUSIVE_CUTS;
        return results.failure.isEmpty() && results.cuts.size() < (cuts == null ? byDefault : cuts);
    }
}
