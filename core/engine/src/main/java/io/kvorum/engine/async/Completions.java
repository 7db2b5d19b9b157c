package io.kvorum.engine.async;

import java.util.concurrent.CompletionException;

/** Interprets the outcome of a completion stage. */
public final class Completions {
    private Completions() {}

    /** The original failure, without the {@link CompletionException} that a dependent stage wraps it in. */
    public static Throwable unwrap(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }
}
