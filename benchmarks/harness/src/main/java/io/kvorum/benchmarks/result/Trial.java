package io.kvorum.benchmarks.result;

import io.kvorum.benchmarks.profile.Profile;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A measurement for which a server is started, alone on the machine, and ended again. */
public interface Trial {
    /**
     * What came out under one name of the report.
     *
     * @param profile what the server did meanwhile; it adds the rate, the CPU time and the compilers' share to the figures
     */
    record Result(String workload, Map<Figure, Double> figures, Optional<Profile> profile) {
        public Result {
            Map<Figure, Double> given = figures;
            figures = new EnumMap<>(Figure.class);
            figures.putAll(given);
            if (profile.isPresent()) {
                figures.putIfAbsent(Figure.RATE, profile.get().rate());
                figures.putIfAbsent(Figure.CPU, profile.get().cpuMicros());
                figures.putAll(Figure.compilers(profile.get()));
            }
        }

        public Result(String workload, Map<Figure, Double> figures) {
            this(workload, figures, Optional.empty());
        }
    }

    /** What each server does once before the first round. */
    default void prepare(ServerCommand command) throws InterruptedException {}

    /** @param progress takes what is to be known besides the figures */
    List<Result> measure(ServerCommand command, PrintWriter progress) throws IOException, InterruptedException;
}
