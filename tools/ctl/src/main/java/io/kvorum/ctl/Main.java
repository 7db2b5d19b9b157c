package io.kvorum.ctl;

import io.kvorum.ctl.cli.Command;
import io.kvorum.ctl.cli.Failure;
import io.kvorum.ctl.cli.Invocation;
import io.kvorum.ctl.cli.Output;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Starts the program as a process. */
public final class Main {
    private Main() {}

    /**
     * Runs a command line, and ends the process.
     *
     * @param arguments the name by which the program was called, and what was typed after it
     */
    public static void main(String[] arguments) {
        run(arguments, null);
    }

    /**
     * The same with the commands of another program.
     *
     * @param commands null for those of this one
     */
    public static void run(String[] arguments, @Nullable Command commands) {
        Output out = Output.standard(new FileOutputStream(FileDescriptor.out));
        Invocation invocation = new Invocation(
                arguments[0],
                RawArguments.of(arguments),
                CallerEnvironment.read(),
                Path.of(""),
                new FileInputStream(FileDescriptor.in),
                out,
                Output.error(new FileOutputStream(FileDescriptor.err), out),
                new ProcessSurroundings());
        // Not by exit, which would run what waits for Ctrl-C.
        Runtime.getRuntime().halt(status(invocation, commands));
    }

    /** A fault of the program itself is a line, too; with {@code --debug}, all that helps to find it. */
    private static int status(Invocation invocation, @Nullable Command commands) {
        try {
            return Program.run(invocation, commands);
        } catch (RuntimeException fault) {
            if (invocation.arguments().contains("--debug")) {
                throw fault;
            }
            invocation.error().line("Error: " + fault + "; this is a bug, rerun with --debug for a stack trace");
            return Failure.ERROR;
        }
    }
}
