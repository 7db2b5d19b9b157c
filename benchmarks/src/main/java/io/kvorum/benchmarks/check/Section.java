package io.kvorum.benchmarks.check;

import java.util.List;

/**
 * The result of a {@link Check}. All strings are plain text.
 *
 * @param summary a sentence or two: what was run, or why it was not
 * @param complete false if the check, or a part of it, was not run
 */
public record Section(String summary, boolean complete, List<Failure> failures, List<Table> tables) {
    /**
     * A fault of the plug-in.
     *
     * @param message one sentence; the verdict repeats that of each check's first failure
     * @param details a log or a stack trace; may be empty
     * @param replayCommand the shell command that repeats the failing run
     */
    public record Failure(String message, String details, String replayCommand) {}

    /** From best to worst. */
    public enum Outcome {
        PASSED,
        INCOMPLETE,
        FAILED
    }

    public Section {
        failures = List.copyOf(failures);
        tables = List.copyOf(tables);
    }

    public static Section notRun(String reason) {
        return new Section("Not run: " + reason, false, List.of(), List.of());
    }

    public Outcome outcome() {
        if (!failures.isEmpty()) {
            return Outcome.FAILED;
        }
        return complete ? Outcome.PASSED : Outcome.INCOMPLETE;
    }
}
