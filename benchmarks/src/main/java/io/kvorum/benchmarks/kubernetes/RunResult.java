package io.kvorum.benchmarks.kubernetes;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** What was measured on one server. A run that fails keeps the figures that it had until then. */
final class RunResult {
    private final String server;
    private final Map<Metric, Double> figures = new EnumMap<>(Metric.class);
    private final List<Sample> samples = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    RunResult(String server) {
        this.server = server;
    }

    String server() {
        return server;
    }

    void put(Metric metric, double value) {
        figures.put(metric, value);
    }

    /** NaN if it was not measured. */
    double get(Metric metric) {
        return figures.getOrDefault(metric, Double.NaN);
    }

    void add(Sample sample) {
        samples.add(sample);
    }

    List<Sample> samples() {
        return List.copyOf(samples);
    }

    List<Sample> updateSamples() {
        return samples.stream()
                .filter(sample -> sample.phase() == Sample.Phase.UPDATES)
                .toList();
    }

    void addProblem(String problem) {
        problems.add(problem);
    }

    /** Failed checks, and errors that ended a run. */
    List<String> problems() {
        return List.copyOf(problems);
    }
}
