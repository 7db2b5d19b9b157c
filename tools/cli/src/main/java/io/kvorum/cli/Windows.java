package io.kvorum.cli;

import java.io.File;
import java.util.List;

/** What the tools do differently on Windows. */
public final class Windows {
    private Windows() {}

    public static boolean isCurrent() {
        return File.separatorChar == '\\';
    }

    /**
     * Quotes the words of a command that starts a {@code .cmd} script, where an unquoted {@code &} would start another command.
     * Backslashes at the end of a word are doubled, so that they do not escape the closing quote.
     */
    public static List<String> quoted(List<String> command) {
        return command.stream()
                .map(word -> '"' + word.replaceFirst("\\\\+$", "$0$0") + '"')
                .toList();
    }
}
