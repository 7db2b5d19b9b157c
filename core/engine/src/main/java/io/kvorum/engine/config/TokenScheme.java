package io.kvorum.engine.config;

import java.time.Duration;

/** What callers get for their password. */
public sealed interface TokenScheme {
    /**
     * A secret that members remember (R215).
     *
     * @param lifetime without use
     */
    record Remembered(Duration lifetime) implements TokenScheme {}

    /** A signed statement that nobody remembers (R216). */
    record Signed(SignedTokens tokens) implements TokenScheme {}

    /** Nothing: nobody can log in by password (R217). */
    record None() implements TokenScheme {}
}
