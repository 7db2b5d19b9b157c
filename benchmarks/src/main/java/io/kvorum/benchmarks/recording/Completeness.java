package io.kvorum.benchmarks.recording;

/** Whether a recording holds everything up to its intended end. An incomplete one is valid as far as it goes. Stored by ordinal. */
public enum Completeness {
    UNFINISHED("the recorder is still running, was killed, or could not write"),
    COMPLETE(""),
    WRITE_FAILED("the recorder could not write to its disk"),
    OVERLOADED("the recorder's disk could not keep up with the traffic"),
    CHANGES_LOST("the recorder's own watch missed changes");

    private final String problem;

    Completeness(String problem) {
        this.problem = problem;
    }

    public String problem() {
        return problem;
    }
}
