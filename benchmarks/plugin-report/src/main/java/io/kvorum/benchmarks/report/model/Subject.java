package io.kvorum.benchmarks.report.model;

import io.kvorum.benchmarks.server.ServerCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * The servers of a report.
 *
 * @param baseline what the performance is compared with: a candidate, or else the default plug-ins
 * @param candidates the configurations under test; a generated project has one
 * @param configurations by the name of the candidate
 * @param commandLine turns options of the report into a shell command that runs it with them
 */
public record Subject(
        ServerCommand baseline,
        List<ServerCommand> candidates,
        Map<String, Configuration> configurations,
        UnaryOperator<String> commandLine) {
    public Subject {
        candidates = List.copyOf(candidates);
    }

    public Configuration configuration(ServerCommand candidate) {
        return Objects.requireNonNull(configurations.get(candidate.name()));
    }

    /** The baseline, followed by the candidates that differ from it. */
    public List<ServerCommand> servers() {
        List<ServerCommand> servers = new ArrayList<>(List.of(baseline));
        candidates.stream().filter(candidate -> !candidate.equals(baseline)).forEach(servers::add);
        return servers;
    }

    /** The shell command that repeats one check with further options. */
    public String replayCommand(Check check, String options) {
        return commandLine.apply(("--checks=" + check.name() + " " + options).strip());
    }
}
