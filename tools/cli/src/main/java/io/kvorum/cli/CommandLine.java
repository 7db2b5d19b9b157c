package io.kvorum.cli;

import io.kvorum.cli.text.Durations;
import io.kvorum.cli.text.Numbers;
import io.kvorum.net.UrlLists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A parsed command line: the command, its arguments and its flag values. */
public final class CommandLine {
    private final Command command;
    private final List<Flag> flags;
    private final List<String> words = new ArrayList<>();
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, List<String>> lists = new HashMap<>();
    private final List<String> program = new ArrayList<>();
    private boolean separated;

    CommandLine(Command command) {
        this.command = command;
        this.flags = new ArrayList<>(command.flags());
        flags.addAll(command.inherited());
        flags.add(help(command));
    }

    static Flag help(Command command) {
        return Flag.bool("help", "help for " + command.name()).letter('h');
    }

    /** The command. */
    public Command command() {
        return command;
    }

    /** The positional arguments, including those after {@code --}. */
    public List<String> words() {
        return words;
    }

    /** Whether {@code --} was given. */
    public boolean isSeparated() {
        return separated;
    }

    /** The arguments after {@code --}. */
    public List<String> separated() {
        return program;
    }

    /** Whether a flag was set, on the command line or by its environment variable. */
    public boolean isGiven(String flag) {
        return values.containsKey(flag);
    }

    /** Whether the command has such a flag. */
    public boolean has(String flag) {
        return flag(flag) != null;
    }

    /** The value of a boolean flag. */
    public boolean isOn(String flag) {
        return Boolean.parseBoolean(text(flag));
    }

    /** The value of a flag as text. */
    public String text(String flag) {
        String value = values.get(flag);
        return value != null ? value : known(flag).initial();
    }

    /** The value of a flag that takes a number. */
    public long number(String flag) {
        return Numbers.signed(text(flag), 0);
    }

    /** The value of a flag that takes a duration, in nanoseconds. */
    public long nanoseconds(String flag) {
        return Durations.nanoseconds(text(flag));
    }

    /** The values of a list flag. */
    public List<String> list(String flag) {
        List<String> list = lists.get(flag);
        return list != null ? list : List.of(known(flag).initial());
    }

    /** The values of a list flag that are URLs, whose passwords may contain commas. */
    public List<String> urls(String flag) {
        return UrlLists.rejoined(list(flag));
    }

    /** The value of a flag for display, with secrets masked; {@code [a,b]} for a list. */
    String shown(Flag flag) {
        if (flag.kind() == Flag.Kind.STRINGS) {
            return "["
                    + String.join(
                            ",",
                            urls(flag.name()).stream()
                                    .map(flag.secret()::masked)
                                    .toList()) + "]";
        }
        return flag.kind() == Flag.Kind.DURATION
                ? Durations.text(nanoseconds(flag.name()))
                : flag.secret().masked(text(flag.name()));
    }

    private Flag known(String name) {
        Flag flag = flag(name);
        if (flag == null) {
            throw new IllegalArgumentException("no flag " + name + " of " + command.path());
        }
        return flag;
    }

    @Nullable
    Flag flag(String name) {
        for (Flag flag : flags) {
            if (flag.name().equals(name)) {
                return flag;
            }
        }
        return null;
    }

    @Nullable
    Flag flag(char letter) {
        for (Flag flag : flags) {
            if (flag.letter() == letter) {
                return flag;
            }
        }
        return null;
    }

    List<Flag> allFlags() {
        return flags;
    }

    void word(String word) {
        words.add(word);
    }

    void separate(List<String> rest) {
        separated = true;
        program.addAll(rest);
        words.addAll(rest);
    }

    /**
     * Sets a flag.
     *
     * @throws IllegalArgumentException if it does not take this value
     */
    void set(Flag flag, String value) {
        if (flag.kind() == Flag.Kind.STRINGS) {
            List<String> entries = Values.list(value);
            lists.computeIfAbsent(flag.name(), first -> new ArrayList<>()).addAll(entries);
        }
        values.put(flag.name(), Values.checked(flag.kind(), value));
    }
}
