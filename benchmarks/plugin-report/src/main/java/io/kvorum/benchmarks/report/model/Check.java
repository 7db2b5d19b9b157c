package io.kvorum.benchmarks.report.model;

import java.io.IOException;
import java.util.function.Consumer;

/** Produces one section of the plug-in report. An implementation declares its own options as picocli fields. */
public interface Check {
    /** The name that selects this check with {@code --checks}, such as {@code power-cuts}. */
    String name();

    /** The heading of the section; by default its name, as in "Power cuts". */
    default String title() {
        return Character.toUpperCase(name().charAt(0)) + name().substring(1).replace('-', ' ');
    }

    /**
     * Validates the options and reads the input that they name. Called once before any check runs.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    default void configure() {}

    /**
     * Runs the check. A fault of the plug-in belongs in the section; an exception means that the check could not be completed.
     *
     * @param progress receives a short line for each step
     */
    Section run(Subject subject, Consumer<String> progress) throws IOException, InterruptedException;
}
