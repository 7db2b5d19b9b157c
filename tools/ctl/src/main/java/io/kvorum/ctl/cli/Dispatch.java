package io.kvorum.ctl.cli;

/** Finds the command that a line names, and runs it. */
public final class Dispatch {
    private Dispatch() {}

    /** Runs one of the commands below this one, and says what is wrong if it fails; the exit status. */
    public static int run(Command root, Invocation invocation) {
        return run(root, invocation, !invocation.isExact());
    }

    /** The same for a program that talks to no server, which is what the advice is about. */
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
        // etcdctl shows how a group of commands is used, and ends as if all were well (T4).
        if (word != null && (chosen.command() == root || !invocation.isExact())) {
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
