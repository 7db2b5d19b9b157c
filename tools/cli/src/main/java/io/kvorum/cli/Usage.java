package io.kvorum.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The texts of {@code help}, {@code --help} and {@code options}, laid out as those of etcdctl are. */
public final class Usage {
    private static final int NAME_WIDTH = 11;

    private Usage() {}

    /** The full help for a command: its description and usage. */
    public static String help(Command command, String program) {
        String description = command.description().isEmpty() ? command.summary() : command.description();
        String options = showsAllFlags(command)
                ? ""
                : "Use \"" + program
                        + " options\" for a list of global command-line options (applies to all commands).\n";
        return description.stripTrailing() + "\n\n" + usage(command, program) + options;
    }

    /** How a command is used. */
    public static String usage(Command command, String program) {
        StringBuilder text = new StringBuilder("Usage:\n  ").append(command.path());
        if (!command.commands().isEmpty()) {
            text.append(" [command]\n");
            commands(text, command);
        } else {
            text.append(command.arguments().isEmpty() ? "" : " " + command.arguments())
                    .append(" [flags]\n");
        }
        if (command.parent() != null || showsAllFlags(command)) {
            List<Flag> flags = new ArrayList<>(command.flags());
            flags.add(CommandLine.help(command));
            text.append("\nFlags:\n").append(flags(flags));
        }
        if (command.parent() != null && showsAllFlags(command)) {
            text.append("\nGlobal Flags:\n").append(flags(command.inherited()));
        }
        if (!command.commands().isEmpty()) {
            text.append("\nUse \"").append(command.path());
            text.append(" [command] --help\" for more information about a command.\n");
        }
        return text.toString().replace("etcdctl", program);
    }

    /** A program without an {@code options} command lists its few global flags in every usage text. */
    private static boolean showsAllFlags(Command command) {
        Command root = command;
        for (Command above = command; above != null; above = above.parent()) {
            root = above;
        }
        for (Command below : root.commands()) {
            if (below.name().equals("options")) {
                return false;
            }
        }
        return true;
    }

    private static void commands(StringBuilder text, Command command) {
        String group = "";
        for (Command below : command.commands()) {
            if (!below.group().equals(group)
                    || group.isEmpty() && below == command.commands().get(0)) {
                group = below.group();
                text.append('\n')
                        .append(group.isEmpty() ? "Available Commands:" : group)
                        .append('\n');
            }
            text.append("  ").append(below.name());
            text.append(" ".repeat(Math.max(0, NAME_WIDTH - below.name().length())));
            text.append(' ').append(below.summary()).append('\n');
        }
    }

    /** One line per flag, sorted by name. */
    public static String flags(List<Flag> flags) {
        List<Flag> sorted = new ArrayList<>(flags);
        sorted.sort(Comparator.comparing(Flag::name));
        int width = 0;
        for (Flag flag : sorted) {
            width = Math.max(width, left(flag).length());
        }
        StringBuilder text = new StringBuilder();
        for (Flag flag : sorted) {
            String left = left(flag);
            text.append(left).append(" ".repeat(width - left.length() + 3)).append(flag.description());
            text.append(initial(flag)).append('\n');
        }
        return text.toString();
    }

    private static String left(Flag flag) {
        String letter = flag.letter() == 0 ? "      --" : "  -" + flag.letter() + ", --";
        return letter
                + flag.name()
                + (flag.kind().shown().isEmpty() ? "" : " " + flag.kind().shown());
    }

    private static String initial(Flag flag) {
        String initial = flag.initial();
        if (initial.isEmpty() || initial.equals("0") && flag.kind() != Flag.Kind.STRING || initial.equals("false")) {
            return "";
        }
        return switch (flag.kind()) {
            case STRING -> " (default \"" + initial + "\")";
            case STRINGS -> " (default [" + initial + "])";
            default -> " (default " + initial + ")";
        };
    }
}
