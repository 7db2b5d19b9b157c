package io.kvorum.benchmarks.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The result of a program that has exited.
 *
 * @param output its standard output and standard error, without leading and trailing white space
 */
public record ProgramRun(int status, String output) {
    /** Runs the command with an empty standard input, and waits for it to exit. */
    public static ProgramRun of(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new ProgramRun(process.onExit().join().exitValue(), output.strip());
    }

    /** Runs a command that must succeed, and returns its output. */
    public static String outputOf(List<String> command) throws IOException {
        ProgramRun run = of(command);
        if (run.status != 0) {
            throw new IOException(String.join(" ", command) + " exited with status " + run.status + ": " + run.output);
        }
        return run.output;
    }
}
