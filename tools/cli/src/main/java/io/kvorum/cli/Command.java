package io.kvorum.cli;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command: its name, help text and flags, and either an action or subcommands. */
public final class Command {
    private final String name;
    private final String arguments;
    private final String summary;
    private final List<Flag> flags = new ArrayList<>();
    private final List<Flag> persistentFlags = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private String description = "";
    private String group = "";
    private boolean extra;
    private boolean countsArguments;
    private @Nullable Action action;
    private @Nullable Command parent;

    /**
     * @param name as typed on the command line
     * @param arguments the argument synopsis for usage texts
     * @param summary a one-line description
     */
    public Command(String name, String arguments, String summary) {
        this.name = name;
        this.arguments = arguments;
        this.summary = summary;
    }

    /** Sets the long description. */
    public Command describe(String text) {
        description = text;
        return this;
    }

    /** Adds flags for this command only. */
    public Command with(Flag... more) {
        flags.addAll(List.of(more));
        return this;
    }

    /** Adds flags for this command and its subcommands. */
    public Command withBelow(Flag... more) {
        persistentFlags.addAll(List.of(more));
        return this;
    }

    /** Sets the action. */
    public Command runs(Action implementation) {
        action = implementation;
        return this;
    }

    /** Adds subcommands. */
    public Command has(Command... more) {
        for (Command command : more) {
            command.parent = this;
            commands.add(command);
        }
        return this;
    }

    /** Marks the command as a Kvorum extension, which is unavailable when the program is invoked as etcdctl. */
    public Command ours() {
        extra = true;
        return this;
    }

    /** Leaves it to the action to refuse too many arguments, because etcd's tools have a specific message for this command. */
    public Command countsArguments() {
        countsArguments = true;
        return this;
    }

    ArgumentLimit argumentLimit() {
        return countsArguments || action == null ? ArgumentLimit.NONE : ArgumentLimit.of(arguments);
    }

    /** Sets the heading under which the help lists the command. */
    public Command in(String heading) {
        group = heading;
        return this;
    }

    /** Removes the commands and flags that etcdctl does not have, recursively. */
    public void keepOnlyEtcdctl() {
        flags.removeIf(Flag::extra);
        persistentFlags.removeIf(Flag::extra);
        commands.removeIf(Command::extra);
        for (Command command : commands) {
            command.keepOnlyEtcdctl();
        }
    }

    public String group() {
        return group;
    }

    public String name() {
        return name;
    }

    public String arguments() {
        return arguments;
    }

    public String summary() {
        return summary;
    }

    public String description() {
        return description;
    }

    public boolean extra() {
        return extra;
    }

    public @Nullable Action action() {
        return action;
    }

    public @Nullable Command parent() {
        return parent;
    }

    public List<Command> commands() {
        return commands;
    }

    /** The command's own flags, including those that its subcommands inherit. */
    public List<Flag> flags() {
        if (persistentFlags.isEmpty()) {
            return flags;
        }
        List<Flag> all = new ArrayList<>(flags);
        all.addAll(persistentFlags);
        return all;
    }

    /** The flags inherited from parent commands. */
    public List<Flag> inherited() {
        List<Flag> all = new ArrayList<>();
        for (Command above = parent; above != null; above = above.parent) {
            all.addAll(above.persistentFlags);
        }
        return all;
    }

    /** The full name, including the names of the parent commands. */
    public String path() {
        return parent == null ? name : parent.path() + " " + name;
    }

    /** Finds a subcommand by its name or by a unique prefix (T2). */
    @Nullable
    Command below(String word) {
        for (Command command : commands) {
            if (command.name.equals(word)) {
                return command;
            }
        }
        List<Command> matches = new ArrayList<>();
        for (Command command : commands) {
            if (command.name.startsWith(word)) {
                matches.add(command);
            }
        }
        if (matches.size() > 1) {
            // A Kvorum extension must not make an abbreviation of an etcdctl command ambiguous.
            matches.removeIf(Command::extra);
        }
        return matches.size() == 1 ? matches.get(0) : null;
    }
}
