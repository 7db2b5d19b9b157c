package io.kvorum.cli;

import io.kvorum.spi.config.NearestName;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports command-line errors. When invoked as etcdctl, the program prints etcdctl's wording and its surrounding text (T5, T6); otherwise
 * it prints one line with a suggestion.
 */
public final class Mistakes {
    private Mistakes() {}

    /** A command that does not exist. */
    public static Failure unknownCommand(Command above, String word, Invocation invocation) {
        List<String> names = new ArrayList<>();
        for (Command command : above.commands()) {
            names.add(command.name());
        }
        List<String> near = NearestName.all(word, names);
        String path = above.path().replaceFirst("etcdctl", invocation.program());
        String unknown = "unknown command \"" + word + "\" for \"" + path + "\"";
        // Up to 3.5, etcdctl had these two commands.
        boolean hasMoved = above.path().equals("etcdctl snapshot")
                && List.of("restore", "status").contains(word);
        String help = hasMoved
                ? "Use '" + (invocation.isExact() ? Invocation.ETCDUTL : "kvorumutl") + " snapshot " + word
                        + "' instead."
                : "Run '" + path + " --help' for usage.";
        if (!invocation.isExact()) {
            return new Failure(Failure.ERROR, unknown + (near.isEmpty() ? ". " + help : "; " + didYouMean(near)));
        }
        String again = invocation.program().equals(Invocation.ETCDUTL) ? "\nError: " + unknown : "";
        String suggestions = near.isEmpty() ? "" : "\n\nDid you mean this?\n\t" + String.join("\n\t", near) + "\n";
        return new Failure(Failure.ERROR, unknown + suggestions + "\n" + help + again);
    }

    /** An unknown flag, or a flag with an invalid value. */
    public static Failure badFlag(Command command, IllegalArgumentException wrong, Invocation invocation) {
        String message = String.valueOf(wrong.getMessage());
        if (invocation.isExact()) {
            invocation.error().line("Error: " + message).line(Usage.usage(command, invocation.program()));
            // etcdutl prints the error a second time (T360).
            return new Failure(Failure.ERROR, invocation.program().equals(Invocation.ETCDUTL) ? message : "");
        }
        if (wrong instanceof Parser.UnknownFlag unknown && !unknown.name().isEmpty()) {
            List<String> names = new ArrayList<>();
            for (Flag flag : new CommandLine(command).allFlags()) {
                names.add(flag.name());
            }
            List<String> near = new ArrayList<>();
            for (String name : NearestName.all(unknown.name(), names)) {
                near.add("--" + name);
            }
            if (!near.isEmpty()) {
                return new Failure(Failure.ERROR, message + "; " + didYouMean(near));
            }
        }
        String path = command.path().replaceFirst("etcdctl", invocation.program());
        return new Failure(Failure.ERROR, message + ". Run '" + path + " --help' for usage.");
    }

    private static String didYouMean(List<String> near) {
        return "did you mean " + String.join(", or ", near) + "?";
    }
}
