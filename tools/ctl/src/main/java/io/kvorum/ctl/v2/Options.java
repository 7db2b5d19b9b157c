package io.kvorum.ctl.v2;

import io.kvorum.cli.ArgumentLimit;
import io.kvorum.cli.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Flags and arguments in the v2 syntax: one or two dashes, and the value after a space or an equals sign. */
final class Options {
    /** The type of a flag's value. */
    enum Kind {
        SWITCH,
        TEXT,
        NUMBER,
        DURATION
    }

    private final Map<String, String> values = new HashMap<>();
    private final List<String> words = new ArrayList<>();

    /**
     * Parses arguments.
     *
     * @param flags the value type of each flag, by name
     * @param aliases maps short and old names to flag names
     * @param stopAtFirstArgument whether flag parsing stops at the first argument that is not a flag
     * @param limit of the command, whose redundant arguments are dropped
     * @throws IllegalArgumentException with the text that etcdctl shows
     */
    static Options parse(
            List<String> arguments,
            Map<String, Kind> flags,
            Map<String, String> aliases,
            boolean stopAtFirstArgument,
            ArgumentLimit limit) {
        Options options = new Options();
        int afterSwitch = -1;
        int at = 0;
        while (at < arguments.size()) {
            String argument = arguments.get(at++);
            if (argument.equals("--")) {
                options.words.addAll(arguments.subList(at, arguments.size()));
                return options;
            }
            if (argument.length() < 2 || argument.charAt(0) != '-') {
                if (!limit.isRedundant(options.words.size(), argument, at - 1 == afterSwitch)) {
                    options.words.add(argument);
                }
                if (stopAtFirstArgument) {
                    options.words.addAll(arguments.subList(at, arguments.size()));
                    return options;
                }
                continue;
            }
            String flag = argument.substring(argument.startsWith("--") ? 2 : 1);
            int equals = flag.indexOf('=');
            String typed = equals < 0 ? flag : flag.substring(0, equals);
            String name = aliases.getOrDefault(typed, typed);
            Kind kind = flags.get(name);
            if (kind == null) {
                throw new IllegalArgumentException("flag provided but not defined: -" + typed);
            }
            String value;
            if (equals >= 0) {
                value = flag.substring(equals + 1);
            } else if (kind == Kind.SWITCH) {
                value = "true";
                afterSwitch = at;
            } else if (at < arguments.size()) {
                value = arguments.get(at++);
            } else {
                throw new IllegalArgumentException("flag needs an argument: -" + typed);
            }
            check(kind, typed, value);
            options.values.put(name, value);
        }
        return options;
    }

    private static void check(Kind kind, String name, String value) {
        try {
            if (kind == Kind.NUMBER) {
                Long.parseLong(value);
            } else if (kind == Kind.SWITCH) {
                Values.parseBool(value);
            } else if (kind == Kind.DURATION) {
                io.kvorum.cli.text.Durations.nanoseconds(value);
            }
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(
                    "invalid value \"" + value + "\" for flag -" + name + ": parse error", wrong);
        }
    }

    List<String> words() {
        return words;
    }

    boolean isOn(String flag) {
        return Values.parseBool(values.getOrDefault(flag, "false"));
    }

    boolean isGiven(String flag) {
        return values.containsKey(flag);
    }

    String text(String flag, String other) {
        return values.getOrDefault(flag, other);
    }

    long number(String flag) {
        return Long.parseLong(values.getOrDefault(flag, "0"));
    }
}
