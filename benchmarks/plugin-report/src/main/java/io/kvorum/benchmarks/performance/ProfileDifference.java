package io.kvorum.benchmarks.performance;

import static io.kvorum.benchmarks.result.Table.text;

import io.kvorum.benchmarks.profile.Method;
import io.kvorum.benchmarks.profile.Profile;
import io.kvorum.benchmarks.result.Comparison;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A candidate beside the baseline, in one workload. Times are in µs per operation. */
record ProfileDifference(String workload, Profile baseline, Profile candidate) {
    /** One for each workload that both servers completed. */
    static List<ProfileDifference> of(Comparison results, String candidate) {
        return results.workloads().stream()
                .flatMap(workload -> results
                        .totalProfile(workload, results.servers().get(0))
                        .flatMap(baseline -> results.totalProfile(workload, candidate)
                                .map(own -> new ProfileDifference(workload, baseline, own)))
                        .stream())
                .toList();
    }

    /** Positive if the candidate is slower. */
    double elapsed() {
        return candidate.elapsedMicros() - baseline.elapsedMicros();
    }

    double in(Method method) {
        return candidate.micros(method) - baseline.micros(method);
    }

    /** The size of a difference in relation to the faster server's time, so that workloads can be ranked. */
    double relative(double micros) {
        return Math.abs(micros) / Math.min(baseline.elapsedMicros(), candidate.elapsedMicros());
    }

    boolean hasCalls() {
        return baseline.hasCalls() && candidate.hasCalls();
    }

    Stream<Method> methods() {
        return hasCalls()
                ? Stream.concat(baseline.methods().stream(), candidate.methods().stream())
                        .distinct()
                : Stream.empty();
    }

    /** Of the methods that requests wait for, the one in which the slower server loses the most time. */
    Optional<Method> cause() {
        return methods()
                .filter(method -> !method.isBackground() && percentIn(method) > 0)
                .max(Comparator.comparingDouble(this::percentIn));
    }

    /** A method's share of the difference in elapsed time. Exceeds 100 if its calls overlap, or other time was saved. */
    double percentIn(Method method) {
        return elapsed() == 0 ? 0 : 100 * in(method) / elapsed();
    }

    /** Tells more calls from slower calls. */
    String describe(Method method) {
        return "%s µs per operation instead of %s µs (%s, instead of %s)"
                .formatted(
                        text(candidate.micros(method)),
                        text(baseline.micros(method)),
                        calls(candidate, method),
                        calls(baseline, method));
    }

    private static String calls(Profile profile, Method method) {
        return profile.calls(method) == 0
                ? "no calls"
                : text(profile.callsPerOperation(method)) + " calls of " + text(profile.microsPerCall(method)) + " µs";
    }
}
