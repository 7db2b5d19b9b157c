package io.kvorum.cli;

/** The implementation of a command. */
@FunctionalInterface
public interface Action {
    /**
     * Runs the command.
     *
     * @param line the parsed command line
     * @param invocation the environment and streams of this run
     * @throws Failure if the command fails
     */
    void run(CommandLine line, Invocation invocation);
}
