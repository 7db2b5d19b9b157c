package io.kvorum.benchmarks.replay;

import com.google.common.base.Preconditions;

/**
 * How much load a replay makes of a recording.
 *
 * @param speed a multiple of the recorded pace; infinity for as fast as the target allows
 * @param secondsMax the replay stops after this time; infinity for the whole recording
 */
public record Pace(double speed, int copies, double secondsMax) {
    private static final int COPIES_MAX = 1_000;

    public Pace {
        Preconditions.checkArgument(speed > 0, "--speed must be a positive number, or max");
        Preconditions.checkArgument(
                copies >= 1 && copies <= COPIES_MAX, "the number of copies must be between 1 and " + COPIES_MAX);
        Preconditions.checkArgument(secondsMax > 0, "--seconds must be positive");
    }
}
