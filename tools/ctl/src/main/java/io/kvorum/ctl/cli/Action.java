package io.kvorum.ctl.cli;

/** What a command does. */
@FunctionalInterface
public interface Action {
    /**
     * Does it.
     *
     * @param line what was typed
     * @param invocation where it runs
     * @throws Failure if it cannot be done
     */
    void run(CommandLine line, Invocation invocation);
}
