package io.kvorum.simulation.measure;

import io.kvorum.raft.RaftPlugin;
import io.kvorum.simulation.node.Parts;
import io.kvorum.spi.Experimental;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Measurements of a consensus plug-in beside Raft. They are in simulated time, and the same on every machine.
 *
 * <ul>
 *   <li>The commit latency is the median of 25 puts of 256 bytes, one at a time, at each site's first member. The read latency is the same for
 *       linearizable reads.
 *   <li>The messages, bytes and syncs per write are those of the consensus on all members, for a put at the leader, minus those of an idle
 *       cluster, and without transport framing. The idle messages are heartbeats and their responses.
 *   <li>The failover lasts from a fault in an idle cluster until a new put succeeds at any member, tried every 50 ms. The table has the median, the
 *       fastest and the slowest of 41 seeds, and says <i>unavailable</i> after 30 s.
 * </ul>
 * <p>Experimental until a third-party consensus plug-in uses it.
 */
@Experimental
public record Comparison(List<String> columns, List<Row> rows) {
    /** Election timeouts are random, so a failover time is the median of many runs, followed by their range. */
    private static final int SEEDS = 41;

    /** One value per column; lower is better. A failover time is empty if no write succeeded within 30 seconds. */
    public record Row(String name, String unit, List<OptionalDouble> values) {
        static Row of(String name, String unit, double value) {
            return new Row(
                    name, unit, List.of(Double.isFinite(value) ? OptionalDouble.of(value) : OptionalDouble.empty()));
        }

        static Row median(String name, String unit, DoubleStream samples) {
            double[] sorted = samples.sorted().toArray();
            return of(name, unit, sorted[sorted.length / 2]);
        }

        private Row beside(Row other) {
            return new Row(name, unit, List.of(values.get(0), other.values.get(0)));
        }

        /** The values as text, with their unit. */
        public List<String> cells() {
            return values.stream().map(this::format).toList();
        }

        private String format(OptionalDouble value) {
            return value.isEmpty()
                    ? "unavailable"
                    : String.format(Locale.ROOT, "%.1f %s", value.getAsDouble(), unit)
                            .strip();
        }
    }

    /**
     * Measures Raft with its default settings, and then the given parts. Takes a few seconds, and does not check safety.
     *
     * @param name the heading of the second column
     * @throws IllegalStateException if a cluster does not serve without faults, or a member halts
     */
    public static Comparison withRaft(Scenario scenario, String name, Parts parts) {
        List<Row> raft = measure(
                scenario, "raft", Parts.of(new RaftPlugin().consensusFactories().get(0), Map.of()));
        List<Row> other = measure(scenario, name, parts);
        return new Comparison(
                List.of("raft", name),
                IntStream.range(0, raft.size())
                        .mapToObj(i -> raft.get(i).beside(other.get(i)))
                        .toList());
    }

    static List<Row> measure(Scenario scenario, String name, Parts parts) {
        try {
            List<Row> rows = SteadyState.measure(scenario, new MeasuredCluster(0, scenario, parts));
            double[][] times = new double[scenario.faults().size()][SEEDS];
            for (int seed = 0; seed < SEEDS && times.length > 0; seed++) {
                List<Double> run = new Failovers(scenario, new MeasuredCluster(seed, scenario, parts)).measure();
                for (int fault = 0; fault < times.length; fault++) {
                    times[fault][seed] = run.get(fault);
                }
            }
            for (int fault = 0; fault < times.length; fault++) {
                rows.add(Row.median(
                        "failover: " + scenario.faults().get(fault).text(), "ms", Arrays.stream(times[fault])));
                Arrays.sort(times[fault]);
                rows.add(Row.of("- fastest of " + SEEDS + " runs", "ms", times[fault][0]));
                rows.add(Row.of("- slowest of " + SEEDS + " runs", "ms", times[fault][SEEDS - 1]));
            }
            return rows;
        } catch (IllegalStateException failure) {
            throw new IllegalStateException("cannot measure " + name + ": " + failure.getMessage(), failure);
        }
    }

    /** A table that is also aligned as plain text. */
    public String toMarkdown() {
        int width = rows.stream().mapToInt(row -> row.name().length()).max().orElse(1);
        StringBuilder table = new StringBuilder(line(width, "simulated", columns));
        table.append(line(width, "---", Collections.nCopies(columns.size(), "---:")));
        rows.forEach(row -> table.append(line(width, row.name(), row.cells())));
        return table.toString();
    }

    private static String line(int width, String name, List<String> cells) {
        return String.format(Locale.ROOT, "| %-" + width + "s |", name)
                + cells.stream()
                        .map(cell -> String.format(Locale.ROOT, " %11s |", cell))
                        .collect(Collectors.joining()) + "\n";
    }
}
