package io.kvorum.cli.process;

import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Output;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.nio.file.Path;
import java.util.List;

/** A command-line program. This class handles its process and its output errors; a subclass runs its commands. */
public abstract class Tool {
    /** The exit status that shells report after SIGPIPE. */
    private static final int BROKEN_PIPE = 141;

    /** Runs the command that the invocation names, and returns the exit status. */
    protected abstract int dispatch(Invocation invocation);

    /** Runs a command line, flushes its output and returns the exit status. */
    public final int execute(Invocation invocation) {
        try {
            int status = dispatch(invocation);
            invocation.out().flush();
            return status;
        } catch (Output.Closed closed) {
            return closed.isBrokenPipe() ? BROKEN_PIPE : report(closed, invocation);
        }
    }

    private static int report(Output.Closed closed, Invocation invocation) {
        try {
            invocation.error().line("Error: cannot write to standard output: " + closed.getMessage());
        } catch (Output.Closed alsoClosed) {
            // Standard error has failed, so only the exit status is left.
        }
        return Failure.ERROR;
    }

    /**
     * Runs a command line with the streams and the environment of this process, and exits.
     *
     * @param arguments the program name, followed by the command-line arguments
     */
    public final void executeAndExit(String[] arguments) {
        Output out = Output.standard(new FileOutputStream(FileDescriptor.out));
        Output error = Output.error(new FileOutputStream(FileDescriptor.err), out);
        List<String> typed;
        try {
            typed = RawArguments.of(arguments);
        } catch (Failure altered) {
            error.line("Error: " + altered.getMessage());
            error.flush();
            Runtime.getRuntime().halt(altered.status());
            return;
        }
        Invocation invocation = new Invocation(
                arguments[0],
                typed,
                CallerEnvironment.read(),
                Path.of(""),
                new FileInputStream(FileDescriptor.in),
                out,
                error,
                new ProcessSurroundings());
        // Halt instead of exit, which would run the shutdown hook that handles Ctrl-C.
        Runtime.getRuntime().halt(status(invocation));
    }

    /** Reports an internal error in one line; with {@code --debug}, rethrows it for a stack trace. */
    private int status(Invocation invocation) {
        try {
            return execute(invocation);
        } catch (RuntimeException fault) {
            if (invocation.arguments().contains("--debug")) {
                throw fault;
            }
            invocation.error().line("Error: " + fault + "; this is a bug, rerun with --debug for a stack trace");
            return Failure.ERROR;
        }
    }
}
