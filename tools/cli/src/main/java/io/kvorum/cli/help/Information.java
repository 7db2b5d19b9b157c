package io.kvorum.cli.help;

import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Parser;
import io.kvorum.cli.Usage;

/** The {@code help}, {@code options} and {@code version} commands, which need no server (T4, T352, T355). */
public final class Information implements Action {
    private Information() {}

    /** The {@code help} command, for any program. */
    public static Command help() {
        return new Command("help", "[command...]", "Shows help for a command").runs(new Information());
    }

    public static Command options() {
        return new Command("options", "", "Shows the global flags").runs(new Information());
    }

    public static Command version() {
        return new Command("version", "", "Shows the version of this program").runs(new Information());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        switch (line.command().name()) {
            case "help" -> {
                help(line, invocation);
                return;
            }
            case "options" -> {
                invocation.out().line("The following options can be passed to any command:\n");
                invocation.out().print(Usage.flags(line.command().inherited()));
                return;
            }
            default -> {
                invocation.out().line("etcdctl version: " + Versions.ETCD).line("API version: " + Versions.API);
                if (!invocation.isExact()) {
                    invocation.out().line("Kvorum version: " + Versions.kvorum());
                }
            }
        }
    }

    private static void help(CommandLine line, Invocation invocation) {
        Command root = line.command();
        while (root.parent() != null) {
            root = root.parent();
        }
        Parser.Chosen chosen = Parser.choose(root, line.words());
        if (chosen.command() == root && chosen.word() != null) {
            invocation
                    .error()
                    .line("Unknown help topic [`" + String.join(" ", line.words()) + "`]")
                    .print(Usage.usage(root, invocation.program()));
        } else {
            invocation.out().print(Usage.help(chosen.command(), invocation.program()));
        }
    }
}
