package io.kvorum.ctl.cli;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command: its name, its words for people, its flags, and either what it does or the commands below it. */
public final class Command {
    private final String name;
    private final String arguments;
    private final String summary;
    private final List<Flag> flags = new ArrayList<>();
    private final List<Flag> flagsBelow = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private String description = "";
    private String group = "";
    private boolean extra;
    private @Nullable Action action;
    private @Nullable Command parent;

    /**
     * @param name as it is typed
     * @param arguments what follows it, for people
     * @param summary what it does, in a line
     */
    public Command(String name, String arguments, String summary) {
        this.name = name;
        this.arguments = arguments;
        this.summary = summary;
    }

    /** What it does, at length. */
    public Command describe(String text) {
        description = text;
        return this;
    }

    /** Flags of this command. */
    public Command with(Flag... more) {
        flags.addAll(List.of(more));
        return this;
    }

    /** Flags of this command and of those below it. */
    public Command withBelow(Flag... more) {
        flagsBelow.addAll(List.of(more));
        return this;
    }

    /** What it does. */
    public Command runs(Action does) {
        action = does;
        return this;
    }

    /** Commands below this one. */
    public Command has(Command... more) {
        for (Command command : more) {
            command.parent = this;
            commands.add(command);
        }
        return this;
    }

    /** Marks it as one that etcdctl does not have, so that it is unknown under that name. */
    public Command ours() {
        extra = true;
        return this;
    }

    /** The heading under which the overview has it. */
    public Command in(String heading) {
        group = heading;
        return this;
    }

    /** Takes away what etcdctl does not have, here and below. */
    public void keepOnlyEtcdctl() {
        flags.removeIf(Flag::extra);
        flagsBelow.removeIf(Flag::extra);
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

    /** Its own flags, those for commands below it included. */
    public List<Flag> flags() {
        if (flagsBelow.isEmpty()) {
            return flags;
        }
        List<Flag> all = new ArrayList<>(flags);
        all.addAll(flagsBelow);
        return all;
    }

    /** The flags that it has from the commands above it. */
    public List<Flag> inherited() {
        List<Flag> all = new ArrayList<>();
        for (Command above = parent; above != null; above = above.parent) {
            all.addAll(above.flagsBelow);
        }
        return all;
    }

    /** Its name with those of the commands above it. */
    public String path() {
        return parent == null ? name : parent.path() + " " + name;
    }

    /** The command below this one that a word names: in full, or by a beginning that fits only one (T2). */
    @Nullable
    Command below(String word) {
        for (Command command : commands) {
            if (command.name.equals(word)) {
                return command;
            }
        }
        List<Command> fitting = new ArrayList<>();
        for (Command command : commands) {
            if (command.name.startsWith(word)) {
                fitting.add(command);
            }
        }
        if (fitting.size() > 1) {
            // An added command must not take an abbreviation away from one of etcdctl's.
            fitting.removeIf(Command::extra);
        }
        return fitting.size() == 1 ? fitting.get(0) : null;
    }
}
