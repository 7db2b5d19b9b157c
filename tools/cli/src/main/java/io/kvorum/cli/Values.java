package io.kvorum.cli;

import io.kvorum.cli.text.Durations;
import io.kvorum.cli.text.Numbers;
import io.kvorum.cli.text.Quoted;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates flag values. */
public final class Values {
    /** A field of CSV, quoted or not, and its end. */
    private static final Pattern FIELD = Pattern.compile("(?:\"((?:[^\"]++|\"\")*+)\"|([^\",]*+))(?:,|\\z)");

    private Values() {}

    /**
     * Splits a list, which is a line of CSV as in etcdctl. Blank entries are left out.
     *
     * @throws IllegalArgumentException if a quote is misplaced
     */
    static List<String> list(String value) {
        List<String> entries = new ArrayList<>();
        Matcher field = FIELD.matcher(value);
        for (int at = 0; at < value.length(); at = field.end()) {
            if (!field.region(at, value.length()).lookingAt()) {
                throw new IllegalArgumentException("misplaced or missing \" in the entry at column " + (at + 1));
            }
            entries.add(field.group(1) == null ? field.group(2) : field.group(1).replace("\"\"", "\""));
        }
        entries.removeIf(String::isBlank);
        return entries;
    }

    /**
     * Returns the value in its stored form.
     *
     * @throws IllegalArgumentException with etcdctl's message if the value is invalid for this type
     */
    static String checked(Flag.Kind kind, String value) {
        return switch (kind) {
            case BOOL -> Boolean.toString(parseBool(value));
            case INT -> {
                Numbers.signed(value, 0);
                yield value;
            }
            case UINT -> {
                Numbers.unsigned(value, 0);
                yield value;
            }
            case DURATION -> {
                Durations.nanoseconds(value);
                yield value;
            }
            default -> value;
        };
    }

    /**
     * Parses a boolean in any of Go's spellings.
     *
     * @throws IllegalArgumentException with etcdctl's message if it is none of them
     */
    public static boolean parseBool(String value) {
        return switch (value) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "0", "f", "F", "false", "FALSE", "False" -> false;
            default ->
                throw new IllegalArgumentException(
                        "strconv.ParseBool: parsing " + Quoted.quote(value) + ": invalid syntax");
        };
    }
}
