package io.kvorum.architecture;

import io.kvorum.cli.Command;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Generates the command reference from the commands' help texts. */
final class CommandReference {
    private static final String NAME = "kvorumctl";

    private CommandReference() {}

    /**
     * Generates the command reference of any program.
     *
     * @param beginning heading and introduction
     * @param aboutFlags introduction to the global flags
     */
    static String of(Command root, String beginning, String aboutFlags) {
        StringBuilder page = new StringBuilder(beginning);
        page.append("| command | purpose |\n|---|---|\n");
        for (Command command : root.commands()) {
            String anchor = command.name().toLowerCase(Locale.ROOT);
            page.append("| [`")
                    .append(command.name())
                    .append("`](#")
                    .append(anchor)
                    .append(") | ");
            page.append(cell(command.summary())).append(" |\n");
        }
        page.append("\n## Global flags\n\n").append(aboutFlags);
        flags(page, root.flags());
        for (Command command : root.commands()) {
            page.append("\n## ").append(command.name()).append("\n\n");
            describe(page, command);
        }
        return page.toString();
    }

    private static void describe(StringBuilder page, Command command) {
        String description = command.description().isEmpty() ? command.summary() + "." : command.description();
        if (command.commands().isEmpty()) {
            page.append("```text\n").append(usage(command)).append("\n```\n\n");
        }
        page.append(paragraphs(description)).append('\n');
        if (!command.flags().isEmpty()) {
            page.append('\n');
            flags(page, command.flags());
        }
        for (Command below : command.commands()) {
            page.append("\n### ")
                    .append(command.name())
                    .append(' ')
                    .append(below.name())
                    .append("\n\n");
            describe(page, below);
        }
    }

    private static String usage(Command command) {
        return (command.path() + " " + command.arguments()).strip().replace(Invocation.ETCDCTL, NAME);
    }

    /** Indented lines become code blocks. */
    private static String paragraphs(String description) {
        StringBuilder text = new StringBuilder();
        boolean isCode = false;
        for (String line : description.strip().replace(Invocation.ETCDCTL, NAME).split("\n")) {
            boolean isIndented = line.startsWith("  ") || isCode && line.isEmpty();
            if (isIndented != isCode) {
                text.append(isIndented ? "```text\n" : "```\n");
            }
            isCode = isIndented;
            text.append(isCode ? line.replaceFirst("^ {2}", "") : line.replace("<", "&lt;"))
                    .append('\n');
        }
        // Moves a blank line at the end of a code block after the closing fence.
        return text.append(isCode ? "```\n" : "")
                .toString()
                .replace("\n\n```\n", "\n```\n\n")
                .strip();
    }

    private static void flags(StringBuilder page, List<Flag> flags) {
        List<Flag> sorted = new ArrayList<>(flags);
        sorted.sort(Comparator.comparing(Flag::name));
        page.append("| flag | default | meaning |\n|---|---|---|\n");
        for (Flag flag : sorted) {
            page.append("| `--").append(flag.name()).append('`');
            page.append(flag.letter() == 0 ? "" : ", `-" + flag.letter() + "`").append(flag.extra() ? " \u2020" : "");
            page.append(" | ").append(flag.initial().isEmpty() ? "" : "`" + flag.initial() + "`");
            page.append(" | ").append(cell(flag.description())).append(" |\n");
        }
    }

    private static String cell(String text) {
        return text.replace("|", "\\|").replace("<", "&lt;");
    }
}
