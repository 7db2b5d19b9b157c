package io.kvorum.cli;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * How many positional arguments a command takes. It follows from the synopsis in the command's help, so that the two cannot disagree.
 *
 * @param max the largest number of arguments
 * @param endsAtSeparator whether any number of further arguments may follow {@code --}
 */
public record ArgumentLimit(int max, boolean endsAtSeparator) {
    /** Allows any number of arguments. */
    public static final ArgumentLimit NONE = new ArgumentLimit(Integer.MAX_VALUE, false);

    private static final Pattern PLACEHOLDER = Pattern.compile("<[^>]*>|\\[[^]]*]");

    /** Counts each {@code <required>} and {@code [optional]} argument up to {@code [--]}. With {@code ...}, there is no limit. */
    public static ArgumentLimit of(String synopsis) {
        List<String> placeholders = PLACEHOLDER
                .matcher(synopsis)
                .results()
                .map(MatchResult::group)
                .filter(placeholder -> !placeholder.equals("[options]"))
                .toList();
        int separator = placeholders.indexOf("[--]");
        if (separator >= 0) {
            return new ArgumentLimit(separator, true);
        }
        return synopsis.contains("...") ? NONE : new ArgumentLimit(placeholders.size(), false);
    }

    /**
     * Whether an argument is beyond the limit, but can be dropped without changing the meaning: an empty one, as from an unset variable,
     * or the second word of {@code --flag true}.
     *
     * @param position counted from 0
     */
    public boolean isRedundant(int position, String argument, boolean followsBooleanFlag) {
        return position >= max && (argument.isEmpty() || (followsBooleanFlag && argument.equals("true")));
    }

    /** The error message for too many arguments. It does not show them, because they may be part of a secret. */
    public String exceededBy(String command, int count) {
        return "too many arguments: " + command + " takes " + (max == 0 ? "none" : "at most " + max) + ", but got "
                + count + "; put quotes around a value that contains spaces";
    }
}
