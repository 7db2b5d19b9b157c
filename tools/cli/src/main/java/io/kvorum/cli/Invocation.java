package io.kvorum.cli;

import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * One run of the program with its environment, so that tests can run many in one process.
 *
 * @param program the name by which the program was invoked
 * @param arguments the arguments after the name
 * @param environment environment variables
 * @param directory the working directory, against which relative paths are resolved
 * @param in standard input
 * @param out standard output
 * @param error standard error
 * @param process signals, the terminal and child processes
 */
public record Invocation(
        String program,
        List<String> arguments,
        Map<String, String> environment,
        Path directory,
        InputStream in,
        Output out,
        Output error,
        Surroundings process) {

    /** The name under which the program behaves exactly like etcdctl, without extensions. */
    public static final String ETCDCTL = "etcdctl";

    /** The corresponding name of the offline tool. */
    public static final String ETCDUTL = "etcdutl";

    /** Whether the program was invoked under an etcd tool's name, so that scripts may rely on that tool's exact output. */
    public boolean isExact() {
        return program.equals(ETCDCTL) || program.equals(ETCDUTL);
    }

    /** An environment variable; empty if it is not set. */
    public String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    /** Resolves a file name against the working directory. */
    public Path file(String name) {
        return file(directory, name);
    }

    /** Resolves a file name from the command line against a directory. */
    public static Path file(Path directory, String name) {
        try {
            return directory.resolve(name);
        } catch (InvalidPathException unusable) {
            String reason = Windows.isCurrent() ? unusable.getReason() : "file names must be valid UTF-8";
            throw Failure.badArguments("cannot use the file name \"" + name + "\": " + reason);
        }
    }
}
