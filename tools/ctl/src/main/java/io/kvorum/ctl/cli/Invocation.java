package io.kvorum.ctl.cli;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * One run of the program and what surrounds it, so that tests run many in one process.
 *
 * @param program the name by which it was called
 * @param arguments what follows the name
 * @param environment variables
 * @param directory where relative names of files begin
 * @param in standard input
 * @param out standard output
 * @param error standard error
 * @param process what only a process of its own has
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

    /** The name under which the program does what etcdctl does, to the letter and no more. */
    public static final String ETCDCTL = "etcdctl";

    /** The same of the program for files. */
    public static final String ETCDUTL = "etcdutl";

    /** Whether scripts may rely on the texts of etcd's program. */
    public boolean isExact() {
        return program.equals(ETCDCTL) || program.equals(ETCDUTL);
    }

    /** A variable; empty if it is not set. */
    public String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    /** The file of this name. */
    public Path file(String name) {
        return directory.resolve(name);
    }
}
