package io.kvorum.e2e.stress;

import java.util.SplittableRandom;

/** The choices of one seed. */
final class Draw {
    private final SplittableRandom random;

    Draw(long seed) {
        random = new SplittableRandom(seed);
    }

    boolean percent(int probability) {
        return random.nextInt(100) < probability;
    }

    /** A choice that is listed twice is twice as likely. */
    @SafeVarargs
    final <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Both bounds are inclusive. */
    int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    /** Like {@link #between}, but each order of magnitude is equally likely. */
    int longTail(int least, int most) {
        return (int) Math.round(least * Math.pow((double) most / least, random.nextDouble()));
    }

    Draw split() {
        return new Draw(random.nextLong());
    }
}
