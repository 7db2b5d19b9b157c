package io.kvorum.e2e.troubles;

/**
 * The applications' losses and longest pause during one fault.
 *
 * @param longestPauseMillis the longest time from a request's first attempt to its success
 */
record Harm(long locksLost, long eventsMissed, long longestPauseMillis) {
    Harm plus(Harm other) {
        return new Harm(
                locksLost + other.locksLost,
                eventsMissed + other.eventsMissed,
                Math.max(longestPauseMillis, other.longestPauseMillis));
    }
}
