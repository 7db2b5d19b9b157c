package io.kvorum.benchmarks.performance;

import static io.kvorum.benchmarks.performance.Numbers.text;

import io.kvorum.benchmarks.profile.Method;
import io.kvorum.benchmarks.profile.Profile;
import io.kvorum.benchmarks.result.Table;
import io.kvorum.benchmarks.result.Table.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The report's tables of profiles. A cell's text is the figure of all runs together, and its rounds are those of each run. */
final class ProfileTables {
    private static final String NOT_MEASURED = "not measured";

    private record Column(String heading, ToDoubleBiFunction<Profile, Method> figure) {}

    private static final List<Column> COLUMNS = List.of(
            new Column("calls/op", Profile::callsPerOperation),
            new Column("rows/call", Profile::rowsPerCall),
            new Column("bytes/call", Profile::bytesPerCall),
            new Column("µs/call", Profile::microsPerCall),
            new Column("µs/op", Profile::micros));

    private final Profiles profiles;

    ProfileTables(Profiles profiles) {
        this.profiles = profiles;
    }

    List<Table> tables() {
        List<Table> tables = new ArrayList<>(List.of(differences(), caches()));
        profiles.workloads().forEach(workload -> tables.add(calls(workload)));
        return tables;
    }

    private Table differences() {
        List<List<Cell>> rows = new ArrayList<>();
        for (String candidate : profiles.servers().subList(1, profiles.servers().size())) {
            for (ProfileDifference difference : ProfileDifference.of(profiles, candidate)) {
                Optional<Method> cause = difference.cause();
                rows.add(Table.row(
                        difference.workload(),
                        candidate,
                        signed(difference.elapsed()),
                        signed(difference.candidate().cpuMicros()
                                - difference.baseline().cpuMicros()),
                        cause.map(Method::title).orElse(difference.hasCalls() ? "none" : NOT_MEASURED),
                        cause.map(method -> signed(difference.in(method))).orElse("")));
            }
        }
        return new Table(
                "Differences from the baseline",
                List.of(
                        "workload",
                        "server",
                        "elapsed µs/op",
                        "CPU µs/op",
                        "method that contributes most",
                        "its µs/op"),
                rows);
    }

    private static String signed(double value) {
        return (value > 0 ? "+" : "") + text(value);
    }

    private Table caches() {
        List<String> headings = new ArrayList<>(List.of("workload", "figure"));
        headings.addAll(profiles.servers());
        List<List<Cell>> rows = new ArrayList<>();
        for (String workload : profiles.workloads()) {
            rows.add(row(
                    workload,
                    "reads that reached the storage %",
                    server -> fromMetrics(workload, server, Profile::storageReadPercent)));
            rows.add(row(
                    workload,
                    "entries for followers that were read from the log %",
                    server -> cell(workload, server, Profile::logReadPercent)));
            rows.add(row(
                    workload,
                    "bytes read from disk/op",
                    server -> cell(workload, server, run -> run.used().diskReadBytes() / run.operations())));
        }
        rows.removeIf(row -> row.stream().skip(2).allMatch(cell -> cell.text().isEmpty()));
        return new Table("Caches", headings, rows);
    }

    private List<Cell> row(String workload, String figure, Function<String, Cell> cellOfServer) {
        return Stream.concat(
                        Table.row(workload, figure).stream(),
                        profiles.servers().stream().map(cellOfServer))
                .toList();
    }

    private Table calls(String workload) {
        List<String> headings = new ArrayList<>(List.of("method", "server"));
        COLUMNS.forEach(column -> headings.add(column.heading()));
        List<List<Cell>> rows = new ArrayList<>();
        for (Method method : profiles.methods(workload)) {
            for (String server : profiles.servers()) {
                List<Cell> row = new ArrayList<>(Table.row(method.title(), server));
                COLUMNS.forEach(column -> row.add(
                        fromMetrics(workload, server, run -> column.figure().applyAsDouble(run, method))));
                rows.add(row);
            }
        }
        return new Table("Calls in " + workload, headings, rows, true);
    }

    private Cell fromMetrics(String workload, String server, ToDoubleFunction<Profile> figure) {
        return profiles.total(workload, server).filter(Profile::hasCalls).isPresent()
                ? cell(workload, server, figure)
                : Cell.of(NOT_MEASURED);
    }

    private Cell cell(String workload, String server, ToDoubleFunction<Profile> figure) {
        return new Cell(
                profiles.total(workload, server)
                        .map(total -> text(figure.applyAsDouble(total)))
                        .orElse(NOT_MEASURED),
                profiles.runs(workload, server).stream()
                        .mapToDouble(figure)
                        .filter(Double::isFinite)
                        .sorted()
                        .boxed()
                        .toList());
    }
}
