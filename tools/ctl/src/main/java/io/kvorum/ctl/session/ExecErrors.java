package io.kvorum.ctl.session;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Quoted;
import io.kvorum.cli.text.Text;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes why a program could not be started, with etcdctl's wording (T184). */
final class ExecErrors {
    /** Depending on its release, Java writes "error=2, No such file" or "error: 2 (No such file)". */
    private static final Pattern ERRNO = Pattern.compile("error(?:=|: )(\\d+)(?:, | \\()([^)]+)");

    /** The system's own text may be translated; these numbers are the same on Linux and macOS. */
    private static final Map<String, String> REASONS = Map.of(
            "2", "no such file or directory",
            "7", "argument list too long",
            "8", "exec format error",
            "13", "permission denied",
            "20", "not a directory",
            "26", "text file busy");

    private ExecErrors() {}

    static String describe(String program, IOException failure, Invocation invocation) {
        if (program.isEmpty()) {
            return "exec: no command";
        }
        if (!Text.isUtf8(program)) {
            return "exec: " + Quoted.quote(program) + ": file names must be valid UTF-8";
        }
        if (program.contains("/") || program.contains(File.separator)) {
            return forkExec(program, failure);
        }
        for (String directory : invocation.variable("PATH").split(File.pathSeparator)) {
            Path file = Invocation.file(invocation.file(directory), program);
            if (Files.isRegularFile(file) && Files.isExecutable(file)) {
                return forkExec(file.toString(), failure);
            }
        }
        return "exec: " + Quoted.quote(program) + ": executable file not found in $PATH";
    }

    private static String forkExec(String file, IOException failure) {
        String message = String.valueOf(failure.getMessage());
        Matcher errno = ERRNO.matcher(message);
        return "fork/exec " + file + ": "
                + (errno.find() ? REASONS.getOrDefault(errno.group(1), errno.group(2)) : message);
    }
}
