package io.kvorum.ctl.shell;

import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.ctl.server.ServerPool;
import io.kvorum.ctl.terminal.OpenedTerminal;

/** Runs many commands on one connection. */
public final class Shell implements Action {
    public static Command command() {
        return new Command("shell", "", "Runs commands interactively or from standard input")
                .describe("""
                          Reads commands, without the program name, and runs them on one connection. The global flags
                          given to the shell apply to every command.

                            put greeting "Hello, world"
                            get --prefix gree

                          In a terminal, Tab completes commands, flags and keys, and a quoted value may span several
                          lines. "watch" runs in the background until "unwatch". Ctrl-C cancels a command; Ctrl-D exits.
                          History is saved in ~/.local/state/kvorumctl/history, except for lines with passwords.

                          Without a terminal, it reads commands from standard input, and stops at the first failure.
                          Quotes and backslashes work as in sh; # starts a comment.\
                          """)
                .with(Flag.bool("keep-going", "continue after a command fails"))
                .runs(new Shell())
                .ours();
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        Commands commands = new Commands(line, invocation);
        int status;
        try (ServerPool pool = new ServerPool()) {
            status = OpenedTerminal.isAvailable(invocation)
                    ? new Prompt(commands, invocation, pool).run()
                    : new Script(commands, invocation, line.isOn("keep-going")).run(pool);
        }
        if (status != 0) {
            throw new Failure(status, "");
        }
    }
}
