package io.kvorum.benchmarks.recording;

/** Whether a recording holds everything up to its intended end. An incomplete one is valid as far as it goes. */
public enum Completeness {
    UNFINISHED(0, "the recorder is still running, was killed, or could not write"),
    COMPLETE(1, ""),
    WRITE_FAILED(2, "the recorder could not write to its disk"),
    OVERLOADED(3, "the recorder could not keep up with the traffic"),
    CHANGES_LOST(4, "the recorder missed calls or changes"),
    REVISION_WENT_BACK(5, "the server's revision went backwards, as after a restore");

    /** The number in the file. */
    final int code;

    private final String problem;

    Completeness(int code, String problem) {
        this.code = code;
        this.problem = problem;
    }

    public String problem() {
        return problem;
    }
}
