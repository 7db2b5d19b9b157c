package io.kvorum.simulation.fuzz;

import io.kvorum.spi.MemberId;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Ends a run in which a check has failed. */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int FRAMES_SHOWN = 4;

    private final String rule;

    /** @param rule the same for all violations of one kind */
    Violation(String rule, String details) {
        super(rule + ": " + details, null, false, false);
        this.rule = rule;
    }

    /** In a server, the exception would stop the member, or make it warn about an intruder. */
    static Violation of(MemberId member, Throwable thrown) {
        if (thrown instanceof Violation violation) {
            return violation;
        }
        return new Violation(
                "unexpected " + thrown.getClass().getSimpleName(),
                "member " + member + ": " + thrown.getMessage()
                        + Arrays.stream(thrown.getStackTrace())
                                .limit(FRAMES_SHOWN)
                                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                                .collect(Collectors.joining(",", ",", "")));
    }

    String rule() {
        return rule;
    }
}
