package io.kvorum.promises;

import io.kvorum.cli.Command;
import io.kvorum.cli.Flag;
import io.kvorum.ctl.command.Catalogue;
import io.kvorum.ctl.v2.V2;
import io.kvorum.utl.Commands;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** The subcommands of {@code kvorumctl} and {@code kvorumutl}, each with every flag that it accepts, and that flag's letter. */
final class ToolNames implements Names {
    private static final String V2_PROGRAM = "ETCDCTL_API=2 kvorumctl ";

    @Override
    public SortedSet<String> present() {
        SortedSet<String> names = new TreeSet<>();
        add(names, "kvorumctl", Catalogue.root());
        add(names, "kvorumutl", Commands.of("kvorumutl"));
        addV2(names);
        return names;
    }

    /** A flag that moves to a parent command stays a flag of the subcommand. */
    private static void add(SortedSet<String> names, String path, Command command) {
        names.add(path);
        for (Flag flag : Stream.concat(command.flags().stream(), command.inherited().stream())
                .toList()) {
            names.add(path + " --" + flag.name());
            if (Character.isLetterOrDigit(flag.letter())) {
                names.add(path + " -" + flag.letter());
            }
        }
        command.commands().forEach(child -> add(names, path + " " + child.name(), child));
    }

    /** The v2 commands have tables of their own, which are private. */
    private static void addV2(SortedSet<String> names) {
        try {
            table(V2.class, "FLAGS").keySet().forEach(flag -> names.add(V2_PROGRAM + "--" + flag));
            table(V2.class, "ALIASES").forEach((alias, flag) -> names.add(V2_PROGRAM + "-" + alias + " for --" + flag));
            Class<?> commands = Class.forName(V2.class.getName() + "Commands");
            for (Object command : table(commands, "ALL").keySet()) {
                names.add(V2_PROGRAM + command);
                Map<?, ?> flags = (Map<?, ?>) ReflectionSupport.invokeMethod(
                        commands.getDeclaredMethod("flags", String.class), null, command);
                flags.keySet().forEach(flag -> names.add(V2_PROGRAM + command + " --" + flag));
            }
        } catch (ReflectiveOperationException failure) {
            throw new LinkageError("the tables of the v2 commands have moved", failure);
        }
    }

    private static Map<?, ?> table(Class<?> owner, String name) throws ReflectiveOperationException {
        var field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return (Map<?, ?>) field.get(null);
    }
}
