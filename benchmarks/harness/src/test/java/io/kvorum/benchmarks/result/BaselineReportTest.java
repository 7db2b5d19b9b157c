package io.kvorum.benchmarks.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

final class BaselineReportTest {
    private static Map<Figure, Double> round(double rate, double p99, double disk, double resident) {
        return Map.of(Figure.RATE, rate, Figure.P99, p99, Figure.DISK, disk, Figure.RESIDENT, resident);
    }

    @Test
    void eachFigureIsCalledBetterOrWorseThanTheBaseline() {
        Comparison comparison = new Comparison(List.of("default", "mine"));
        comparison.add("put", "default", round(100, 2, 0, 100));
        comparison.add("put", "mine", round(600, 3, 5, 101));
        comparison.add("put", "mine", round(640, 3, 5, 101));

        assertThat(new BaselineReport(comparison).table()).isEqualTo("""
            | workload | figure | default | mine | mine vs. default |
            | --- | --- | --- | --- | --- |
            | put | rate/s | 100 | 620 (600 to 640) | 6.2 × better |
            | put | p99 ms | 2.00 | 3.00 | 1.5 × worse |
            | put | resident MiB | 100 | 101 | same |
            | put | on disk MiB | 0 | 5 |  |
            """);
    }

    @Test
    void theReportLabelsOnlyWhatExceedsTheNoiseOfTheBaseline() {
        assertThat(label(160, 170, 600)).isEqualTo("within the noise");
        assertThat(label(230, 250, 260)).isEqualTo("2.0 × better");
        assertThat(label(40, 50, 60)).isEqualTo("2.5 × worse");
        assertThat(label(900, 900)).isEqualTo("too few rounds");
    }

    @Test
    void figuresThatArePrintedAlikeAreTheSame() {
        assertThat(tableOfReads(0.001, 0.004)).contains("| 0.00 | 0.00 | same |");
        assertThat(tableOfReads(0.01, 0.04)).contains("| 0.01 | 0.04 | 4.0 × worse |");
    }

    private static String tableOfReads(double baseline, double candidate) {
        Comparison comparison = new Comparison(List.of("default", "mine"));
        comparison.add("compaction", "default", Map.of(Figure.STORAGE_READS, baseline));
        comparison.add("compaction", "mine", Map.of(Figure.STORAGE_READS, candidate));
        return new BaselineReport(comparison).table();
    }

    private static String label(double... rates) {
        Comparison comparison = new Comparison(List.of("default", "mine"));
        DoubleStream.of(100, 110, 120, 130, 140, 150)
                .forEach(rate -> comparison.add("put", "default", Map.of(Figure.RATE, rate)));
        DoubleStream.of(rates).forEach(rate -> comparison.add("put", "mine", Map.of(Figure.RATE, rate)));
        return new BaselineReport(comparison)
                .measurements("")
                .rows()
                .get(0)
                .get(4)
                .text();
    }

    @Test
    void aNoisyServerIsRarelyLabelledAgainstItself() {
        Random random = new Random(1);
        Comparison comparison = new Comparison(List.of("default", "mine"));
        for (int run = 0; run < 9_000; run++) {
            comparison.add(
                    "row " + run / 9,
                    run % 3 == 0 ? "mine" : "default",
                    Map.of(Figure.RATE, Math.exp(random.nextGaussian())));
        }
        assertThat(new BaselineReport(comparison).measurements("").rows())
                .filteredOn(row -> row.get(4).text().contains("×"))
                .hasSizeLessThan(4);
    }

    @Test
    void aDifferenceWithinTheSpreadOfTheRoundsIsNeitherBetterNorWorse() {
        Comparison comparison = new Comparison(List.of("default", "mine"));
        comparison.add("put", "default", Map.of(Figure.RATE, 100.0));
        comparison.add("put", "default", Map.of(Figure.RATE, 200.0));
        comparison.add("put", "mine", Map.of(Figure.RATE, 190.0));
        comparison.add("put", "mine", Map.of(Figure.RATE, 410.0));

        assertThat(new BaselineReport(comparison).table())
                .contains("| put | rate/s | 150 (100 to 200) | 300 (190 to 410) | within the spread |");
    }

    @Test
    void withoutAWarmUpOnlySizesAreCompared() {
        Comparison comparison = new Comparison(List.of("default", "mine"));
        for (int round = 0; round < BaselineReport.CONCLUSIVE_ROUNDS; round++) {
            comparison.add("put", "default", round(100, 2, 10, 100));
            comparison.add("put", "mine", round(600, 3, 5, 100));
        }

        assertThat(new BaselineReport(comparison, false).measurements("").markdown())
                .contains("| rate/s | 100 | 600 | not comparable |", "| on disk MiB | 10 | 5 | 2.0 × better |");
    }
}
