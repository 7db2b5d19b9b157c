package io.kvorum.benchmarks.report;

import io.kvorum.benchmarks.report.model.Check;
import io.kvorum.benchmarks.report.model.Section;
import io.kvorum.benchmarks.report.model.Section.Gap;
import io.kvorum.benchmarks.report.model.Subject;
import io.kvorum.benchmarks.result.Table;
import io.kvorum.simulation.measure.Comparison;
import io.kvorum.simulation.measure.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures the project's consensus beside Raft in simulated time. Without a scenario file, the members are in three sites. */
record ProtocolCheck(Project project, @Nullable Path scenarioFile) implements Check {
    @Override
    public String name() {
        return "protocol";
    }

    @Override
    public String title() {
        return "Protocol cost";
    }

    @Override
    public void configure() {
        if (scenarioFile != null) {
            Scenario.read(scenarioFile);
        }
    }

    @Override
    public Section run(Subject subject, Consumer<String> progress) {
        List<Gap> gaps = new ArrayList<>();
        List<Table> tables = new ArrayList<>();
        for (SimulatedConsensus consensus : SimulatedConsensus.of(project, subject, gaps)) {
            Scenario scenario =
                    scenarioFile == null ? Scenario.threeSites(consensus.members()) : Scenario.read(scenarioFile);
            if (scenario.members() != consensus.members()) {
                gaps.add(new Gap("The scenario has " + scenario.members() + " members, but safety is checked on "
                        + consensus.members() + "; make --members match it."));
            }
            String name = consensus.candidate().name();
            Comparison comparison = Comparison.withRaft(scenario, name, consensus.parts(Map.of()));
            progress.accept(scenario.members() + " members\n" + comparison.toMarkdown());
            Table figures = Table.of("Beside Raft", "figure", "raft", name);
            comparison.rows().forEach(row -> figures.add(row.name(), cells(row)));
            tables.add(figures);
            tables.add(new Table(
                    "Scenario",
                    List.of("statement"),
                    scenario.text().lines().map(Table::row).toList()));
        }
        return new Section(
                "These figures are in simulated time, and the same on every machine. Lower is better. They do not show that a protocol is safe.",
                gaps,
                List.of(),
                tables);
    }

    private static Stream<Table.Cell> cells(Comparison.Row row) {
        return IntStream.range(0, row.values().size())
                .mapToObj(i -> new Table.Cell(
                        row.cells().get(i), row.values().get(i).stream().boxed().toList()));
    }
}
