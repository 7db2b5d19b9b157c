package io.kvorum.cli;

/** Finds the command that a command line names, and runs it. */
public final class Dispatch {
    private Dispatch() {}

    /** Runs a subcommand of {@code root}, prints the error if it fails, and returns the exit status. */
    public static int run(Command root, Invocation invocation) {
        return run(root, invocation, !invocation.isExact());
    }

    /** Like {@link #run(Command, Invocation)} without {@link Advice}, which applies only to programs that connect to a server. */
    public static int runWithoutAdvice(Command root, Invocation invocation) {
        return run(root, invocation, false);
    }

    private static int run(Command root, Invocation invocation, boolean advises) {
        try {
            perform(root, invocation);
            return 0;
        } catch (Failure failure) {
            if (!failure.message().isEmpty()) {
                String message = failure.message();
                invocation.error().line("Error: " + (advises ? Advice.with(message) : message));
            }
            return failure.status();
        }
    }

    private static void perform(Command root, Invocation invocation) {
        Parser.Chosen chosen = Parser.choose(root, invocation.arguments());
        String word = chosen.command().action() == null ? chosen.word() : null;
        // For an unknown subcommand, etcdctl prints the group's usage and exits with status 0 (T4), as if it had run.
        if (word != null && !(word.equals("help") && !chosen.command().equals(root))) {
            throw Mistakes.unknownCommand(chosen.command(), word, invocation);
        }
        CommandLine line;
        try {
            line = Parser.parse(chosen.command(), chosen.rest());
        } catch (IllegalArgumentException wrong) {
            throw Mistakes.badFlag(chosen.command(), wrong, invocation);
        }
        Action action = chosen.command().action();
        if (action == null || line.isOn("help")) {
            invocation.out().print(Usage.help(chosen.command(), invocation.program()));
        } else {
            action.run(line, invocation);
        }
    }
}
