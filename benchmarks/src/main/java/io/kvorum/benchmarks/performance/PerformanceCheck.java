package io.kvorum.benchmarks.performance;

import com.google.common.base.Throwables;
import io.kvorum.archive.format.ArchiveException;
import io.kvorum.benchmarks.check.Check;
import io.kvorum.benchmarks.check.Section;
import io.kvorum.benchmarks.check.Subject;
import io.kvorum.benchmarks.compare.BaselineReport;
import io.kvorum.benchmarks.compare.Comparison;
import io.kvorum.benchmarks.compare.Trial;
import io.kvorum.benchmarks.kubernetes.KubernetesTrial;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Measures the candidates beside the baseline, in alternating rounds. A failed request or a wrong result is a fault if
 * it comes from a candidate; from the baseline, it aborts the check.
 */
public final class PerformanceCheck implements Check {
    private static final int DEFAULT_ROUNDS = 3;
    private static final Duration DEFAULT_TIME = Duration.ofMinutes(8);
    private static final int KEYS_MAX = 50_000_000;

    /** A replay may take as long as YCSB's six workloads together. */
    private static final int REPLAY_PERIODS = 6;

    @Option(names = "--rounds", description = "Rounds of measurements. Default: 3, or as many as fit into 8 minutes.")
    private @Nullable Integer rounds;

    @Option(
            names = "--seconds",
            description = "Duration of each YCSB workload; the others scale with it. Default: ${DEFAULT-VALUE}.")
    private double seconds = 2;

    @Option(
            names = "--store-keys",
            description = "YCSB records; the Kubernetes workload has a tenth as many pods. Default: ${DEFAULT-VALUE}.")
    private int keys = 20_000;

    @Option(names = "--members", description = "Members of each measured server. Default: ${DEFAULT-VALUE}.")
    private int members = 1;

    @Option(
            names = "--replay-archive",
            paramLabel = "DIRECTORY",
            description = "Also measures the writes in this archive.")
    private @Nullable String archive;

    @Option(names = "--replay-archive-key-file", paramLabel = "FILE", description = "The key of an encrypted archive.")
    private @Nullable Path archiveKeyFile;

    private final List<Trial> trials = new ArrayList<>();

    @Override
    public String name() {
        return "performance";
    }

    @Override
    public String title() {
        return "Performance";
    }

    @Override
    public void configure() {
        Check.require(rounds == null || rounds >= 1, "--rounds must be at least 1");
        Check.require(seconds > 0, "--seconds must be positive");
        Check.require(keys >= 1 && keys <= KEYS_MAX, "--store-keys must be between 1 and " + KEYS_MAX);
        Check.require(members >= 1 && members <= 9, "--members must be between 1 and 9");
        trials.add(new YcsbTrial(keys, seconds));
        trials.add(new KubernetesTrial(Math.max(1, keys / 100), seconds));
        if (archive != null) {
            try {
                trials.add(new ReplayTrial(ArchivedWrites.read(archive, archiveKeyFile), REPLAY_PERIODS * seconds));
            } catch (IOException unreadable) {
                throw new IllegalArgumentException("--replay-archive: " + ArchiveException.describe(unreadable));
            } catch (ComponentException unusable) {
                throw new IllegalArgumentException("--replay-archive: " + unusable.getMessage());
            }
        }
    }

    @Override
    public Section run(Subject subject, Consumer<String> progress) throws InterruptedException {
        Comparison comparison = new Comparison(
                subject.servers().stream().map(ServerCommand::name).toList());
        Map<ServerCommand, Section.Failure> failures = new LinkedHashMap<>();
        long start = System.nanoTime();
        int round = 0;
        while (failures.isEmpty() && hasAnotherRound(round, Duration.ofNanos(System.nanoTime() - start))) {
            round++;
            for (Trial trial : trials) {
                for (ServerCommand server : subject.servers()) {
                    if (failures.containsKey(server)) {
                        continue;
                    }
                    progress.accept(server.name() + ": " + trial.name() + ", round " + round);
                    try {
                        trial.measure(server.withMembers(members), new PrintWriter(Writer.nullWriter()))
                                .forEach(result -> comparison.add(result.workload(), server.name(), result.figures()));
                    } catch (RuntimeException failure) {
                        if (!subject.candidates().contains(server)) {
                            throw new IllegalStateException("the default server failed: " + reason(failure), failure);
                        }
                        failures.put(server, failure(subject, server.name() + ", workload " + trial.name(), failure));
                    }
                }
            }
        }
        String summary = String.format(
                Locale.ROOT,
                "Rounds: %d. Members: %d. YCSB ran on %,d records with %d clients, for %s s per workload. %s",
                round,
                members,
                keys,
                ClientPool.CLIENTS,
                seconds,
                round == 1
                        ? "One round does not show how much of a difference is noise."
                        : "Each figure is the median, followed by the lowest and the highest round.");
        return new Section(
                summary, true, List.copyOf(failures.values()), List.of(new BaselineReport(comparison).measurements()));
    }

    private boolean hasAnotherRound(int done, Duration elapsed) {
        if (rounds != null) {
            return done < rounds;
        }
        return done == 0
                || done < DEFAULT_ROUNDS
                        && elapsed.plus(elapsed.dividedBy(done)).compareTo(DEFAULT_TIME) < 0;
    }

    private Section.Failure failure(Subject subject, String situation, RuntimeException failure) {
        String options = "--store-keys=" + keys + " --seconds=" + seconds + " --members=" + members
                + (archive == null ? "" : " --replay-archive=" + archive)
                + (archiveKeyFile == null ? "" : " --replay-archive-key-file=" + archiveKeyFile);
        return new Section.Failure(
                situation + ": " + reason(failure) + ".",
                Throwables.getStackTraceAsString(failure),
                subject.replayCommand(this, options));
    }

    private static String reason(RuntimeException failure) {
        String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        return message.lines().findFirst().orElse("").replace("; its log:", "");
    }
}
