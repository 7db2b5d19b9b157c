package io.kvorum.utl.inspect;

import io.kvorum.cli.Failure;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An inclusive range of numbers. */
record Span(long from, long to) {
    private static final Pattern TEXT = Pattern.compile("(\\d{0,18})(?:(:)(\\d{0,18}))?");

    /**
     * Parses {@code 5:9}, {@code 5:}, {@code :9} or {@code 5}. An empty text selects everything.
     *
     * @param flag the flag's name, for the error message
     */
    static Span of(String flag, String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw Failure.badArguments("--" + flag + " expects a number or a range such as 5:9, but got " + text);
        }
        long from = parts.group(1).isEmpty() ? 0 : Long.parseLong(parts.group(1));
        if (parts.group(2) == null) {
            return new Span(from, text.isEmpty() ? Long.MAX_VALUE : from);
        }
        return new Span(from, parts.group(3).isEmpty() ? Long.MAX_VALUE : Long.parseLong(parts.group(3)));
    }

    boolean contains(long number) {
        return number >= from && number <= to;
    }
}
