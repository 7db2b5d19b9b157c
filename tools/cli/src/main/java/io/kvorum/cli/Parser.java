package io.kvorum.cli;

import io.kvorum.cli.text.Quoted;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses a command line with etcdctl's rules and error messages (T1–T7). Flags may appear anywhere before {@code --}. */
public final class Parser {
    private Parser() {}

    /**
     * Finds the command that the arguments name, and removes its names from them. As in etcdctl, an unknown flag is assumed to take a
     * value: in {@code --nosuch get foo}, the command is {@code foo}.
     */
    public static Chosen choose(Command root, List<String> arguments) {
        Command command = root;
        List<String> rest = new ArrayList<>(arguments);
        while (true) {
            CommandLine line = new CommandLine(command);
            int at = firstWord(line, rest);
            if (at < 0) {
                return new Chosen(command, rest, null);
            }
            Command next = command.below(rest.get(at));
            if (next == null) {
                return new Chosen(command, rest, rest.get(at));
            }
            rest.remove(at);
            command = next;
        }
    }

    /**
     * The result of {@link #choose}.
     *
     * @param command the command that was found
     * @param rest the arguments without the command's names
     * @param word the first argument that names no command; null if there is none
     */
    public record Chosen(
            Command command, List<String> rest, @Nullable String word) {}

    private static int firstWord(CommandLine line, List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (argument.equals("--")) {
                return -1;
            }
            if (!argument.startsWith("-")) {
                if (!argument.isEmpty()) {
                    return i;
                }
            } else if (takesNext(line, argument)) {
                i++;
            }
        }
        return -1;
    }

    private static boolean takesNext(CommandLine line, String argument) {
        if (argument.indexOf('=') >= 0) {
            return false;
        }
        if (argument.startsWith("--")) {
            Flag flag = line.flag(argument.substring(2));
            return flag == null || flag.alone() == null;
        }
        if (argument.length() != 2) {
            return false;
        }
        Flag flag = line.flag(argument.charAt(1));
        return flag == null || flag.alone() == null;
    }

    /**
     * Reads the arguments of a command.
     *
     * @throws IllegalArgumentException with the text that etcdctl shows
     * @throws Failure if there are more positional arguments than the command takes
     */
    public static CommandLine parse(Command command, List<String> arguments) {
        CommandLine line = new CommandLine(command);
        ArgumentLimit limit = command.argumentLimit();
        boolean followsBooleanFlag = false;
        int at = 0;
        while (at < arguments.size()) {
            String argument = arguments.get(at++);
            int consumed = 0;
            if (argument.length() < 2 || argument.charAt(0) != '-') {
                if (!limit.isRedundant(line.words().size(), argument, followsBooleanFlag)) {
                    line.word(argument);
                }
            } else if (argument.equals("--")) {
                line.separate(arguments.subList(at, arguments.size()));
                break;
            } else if (argument.charAt(1) == '-') {
                consumed = longFlag(line, argument, arguments, at);
            } else {
                consumed = letters(line, argument, arguments, at);
            }
            followsBooleanFlag = argument.startsWith("--") && !argument.contains("=") && consumed == 0;
            at += consumed;
        }
        requireWithin(limit, line);
        return line;
    }

    private static void requireWithin(ArgumentLimit limit, CommandLine line) {
        int count = line.words().size()
                - (limit.endsAtSeparator() ? line.separated().size() : 0);
        if (count > limit.max() && !line.isOn("help")) {
            boolean namesServer = limit.max() == 0
                    && line.has("endpoints")
                    && line.words().get(0).contains(":");
            throw Failure.badArguments(limit.exceededBy(line.command().path().replaceFirst("^\\S* ", ""), count)
                    + (namesServer ? ", and select servers with --endpoints=URL,URL" : ""));
        }
    }

    /** Parses a long flag, and returns how many further arguments it consumed. */
    private static int longFlag(CommandLine line, String argument, List<String> arguments, int next) {
        String name = argument.substring(2);
        if (name.startsWith("-") || name.startsWith("=")) {
            throw new IllegalArgumentException("bad flag syntax: " + withoutValue(argument));
        }
        int equals = name.indexOf('=');
        Flag flag = line.flag(equals < 0 ? name : name.substring(0, equals));
        if (flag == null) {
            throw new UnknownFlag(
                    "unknown flag: --" + (equals < 0 ? name : name.substring(0, equals)),
                    equals < 0 ? name : name.substring(0, equals));
        }
        if (equals >= 0) {
            set(line, flag, name.substring(equals + 1));
            return 0;
        }
        String alone = flag.alone();
        if (alone != null) {
            set(line, flag, alone);
            return 0;
        }
        if (next == arguments.size()) {
            throw new IllegalArgumentException("flag needs an argument: " + argument);
        }
        set(line, flag, arguments.get(next));
        return 1;
    }

    /** Parses a group of short flags, of which only the last may take a value. Returns how many further arguments it consumed. */
    private static int letters(CommandLine line, String argument, List<String> arguments, int next) {
        String letters = argument.substring(1);
        while (!letters.isEmpty()) {
            char letter = letters.charAt(0);
            Flag flag = line.flag(letter);
            String rest = letters.substring(1);
            if (flag == null) {
                throw new UnknownFlag("unknown shorthand flag: '" + letter + "' in -" + withoutValue(letters), "");
            } else if (rest.startsWith("=")) {
                set(line, flag, rest.substring(1));
                rest = "";
            } else if (flag.alone() != null) {
                set(line, flag, "true");
            } else if (!rest.isEmpty()) {
                set(line, flag, rest);
                rest = "";
            } else if (next < arguments.size()) {
                set(line, flag, arguments.get(next));
                return 1;
            } else {
                throw new IllegalArgumentException("flag needs an argument: '" + letter + "' in -" + letters);
            }
            letters = rest;
        }
        return 0;
    }

    /** A misspelled flag may be one that is secret. */
    private static String withoutValue(String argument) {
        return argument.replaceFirst("(?s)([=:]).+", "$1" + Flag.MASK);
    }

    private static void set(CommandLine line, Flag flag, String value) {
        try {
            line.set(flag, value);
        } catch (IllegalArgumentException wrong) {
            String shown = flag.letter() == 0 ? "--" + flag.name() : "-" + flag.letter() + ", --" + flag.name();
            throw new IllegalArgumentException(
                    "invalid argument " + Quoted.quote(flag.secret().masked(value)) + " for \"" + shown + "\" flag: "
                            + wrong.getMessage(),
                    wrong);
        }
    }

    /** A flag that the command does not have. */
    static final class UnknownFlag extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private final String name;

        UnknownFlag(String message, String name) {
            super(message);
            this.name = name;
        }

        String name() {
            return name;
        }
    }
}
