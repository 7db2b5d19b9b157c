package io.kvorum.benchmarks.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReportTest {
    @Test
    void targetsAreJudgedAgainstEtcdOrAnAbsoluteBound() {
        RunResult etcd = new RunResult("etcd");
        etcd.put(Metric.POD_RATE, 500);
        etcd.put(Metric.DISK, 1_000);
        RunResult kvorum = new RunResult("kvorum");
        kvorum.put(Metric.POD_RATE, 1_000);
        kvorum.put(Metric.DISK, 700);
        kvorum.put(Metric.RESIDENT, 300);
        kvorum.put(Metric.LONGEST_PAUSE, 201);
        etcd.addProblem("the server exited");
        assertThat(new Report(List.of(etcd, kvorum), false).table())
                .contains("| | etcd | kvorum |\n", "| 1,000 (2.00 ×) |\n", "| 201 |\n")
                .doesNotContain("target", "missed");
        assertThat(new Report(List.of(etcd, kvorum), true).table()).isEqualTo("""
                | | etcd | kvorum | target |
                |---|---|---|---|
                | pod updates/s | 500 | 1,000 (2.00 ×, met) | ≥ 2 × |
                | size on disk, MiB | 1,000 | 700 (0.70 ×, **missed**) | ≤ 0.65 × |
                | resident memory, MiB |  | 300 | ≤ 0.4 × |
                | longest JVM pause, ms |  | 201 (**missed**) | ≤ 200 |

                - etcd FAILED: the server exited
                - kvorum: every watcher saw every revision.
                """);
    }

    @Test
    void theCostOfCompactionsIsTheShareOfWritesLostOverTheWholeRun() {
        Target.Usage usage = new Target.Usage(0, 0, 0, 0, 0);
        Counters start = new Counters(0, 0, 0, 0, 0, 0, new Compactor.Totals(0, 0, 0), usage, 0);
        Counters end = new Counters(10_000_000_000L, 0, 0, 9_000, 0, 450, new Compactor.Totals(1, 2, 1_000), usage, 0);
        RunResult result = new RunResult("kvorum");
        end.summarize(start, result);
        assertThat(new Report(List.of(result), true).table())
                .contains("| writes/s during compactions | 500 |")
                .contains("| writes/s outside compactions | 1,000 |")
                .contains("| write rate lost to compactions, % | 10.0 ")
                .contains("| the same in seconds of writes | 0.50 ");
    }

    @Test
    void cpuTimeIsDividedByTheWritesOfTheUpdatePhase() {
        Compactor.Totals none = new Compactor.Totals(0, 0, 0);
        Counters start = new Counters(0, 0, 0, 1_000, 0, 0, none, new Target.Usage(0, 0, 0, 20, 15), 7);
        Counters end = new Counters(10_000_000_000L, 0, 0, 41_000, 0, 0, none, new Target.Usage(0, 0, 0, 28, 17), 9);
        RunResult result = new RunResult("kvorum");
        end.summarize(start, result);
        assertThat(new Report(List.of(result), false).table())
                .contains("| CPU time of the server per write, µs | 200 |")
                .contains("| share of its JIT compilers, % | 25 |")
                .contains("| CPU time of the load generator per write, µs | 50 |");
    }

    @Test
    void plotsShowTheUpdatePhaseOfTheSeriesThatWereObserved() {
        RunResult result = new RunResult("kvorum");
        result.samples().add(new Sample(Sample.Phase.LOAD, 1, Map.of(Series.RESIDENT, 1.0)));
        result.samples().add(new Sample(Sample.Phase.UPDATES, 1, Map.of(Series.DISK, 50.0)));
        result.samples().add(new Sample(Sample.Phase.UPDATES, 2, Map.of(Series.DISK, 100.0)));
        assertThat(new Report(List.of(result), true).svg())
                .contains(Series.DISK.title(), "points='185.0,67.5 370.0,0.0'")
                .doesNotContain(Series.RESIDENT.title());
        assertThat(new Report(List.of(result), true).csv()).endsWith("\nkvorum,updates,2.0,,,,,,100.0,,\n");
    }
}
