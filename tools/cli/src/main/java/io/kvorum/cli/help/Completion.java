package io.kvorum.cli.help;

import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Mistakes;
import java.util.List;

/** Prints a shell completion script for commands and flags (T353, T354). */
public final class Completion implements Action {
    private static final List<String> SHELLS = List.of("bash", "zsh", "fish", "powershell");

    private Completion() {}

    /** The {@code completion} command, for any program. */
    public static Command command() {
        return new Command("completion", "[bash|zsh|fish|powershell]", "Prints a shell completion script")
                .describe("""
                          Prints a script that adds tab completion of commands and flags to a shell.

                            source <(etcdctl completion bash)
                            source <(etcdctl completion zsh)
                            etcdctl completion fish | source\
                          """)
                .countsArguments()
                .runs(new Completion());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        List<String> words = line.words();
        String problem = words.size() != 1
                ? "accepts 1 arg(s), received " + words.size()
                : SHELLS.contains(words.get(0))
                        ? ""
                        : "invalid argument \"" + words.get(0) + "\" for \"" + invocation.program() + " completion\"";
        if (!problem.isEmpty()) {
            throw Mistakes.badFlag(line.command(), new IllegalArgumentException(problem), invocation);
        }
        Command root = line.command().parent();
        if (root == null) {
            throw new Failure(Failure.ERROR, "no commands");
        }
        invocation.out().print(new CompletionScript(invocation.program(), root).text(words.get(0)));
    }
}
