package io.kvorum.cli.text;

import java.util.ArrayList;
import java.util.List;

/** Splits the lines of {@code txn} and of an interactive {@code watch} into words (T114). */
public final class Words {
    private Words() {}

    /**
     * Splits at whitespace. {@code "…"} supports Go's escapes and {@code '…'} supports none. A quoted string must begin at the start of a
     * word; its closing quote ends the word even if no whitespace follows.
     *
     * @throws IllegalArgumentException if a quoted word has an invalid escape, or no closing quote
     */
    public static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            char character = line.charAt(at);
            int end = character == '"' ? Quoted.end(line, at) : character == '\'' ? line.indexOf('\'', at + 1) + 1 : 0;
            if (end > 0) {
                words.add(character == '"' ? Quoted.unquote(line.substring(at, end)) : line.substring(at + 1, end - 1));
                at = end;
            } else if (isQuote(character)) {
                throw new IllegalArgumentException("unterminated quote at column " + (at + 1));
            } else if (isBlank(character)) {
                at++;
            } else {
                end = bareEnd(line, at);
                words.add(line.substring(at, end));
                at = end;
            }
        }
        return words;
    }

    /** An unquoted word extends to the next blank, including any quotes in it. */
    private static int bareEnd(String line, int begin) {
        int end = begin + 1;
        while (end < line.length() && !isBlank(line.charAt(end))) {
            end++;
        }
        return end;
    }

    private static boolean isQuote(char character) {
        return character == '"' || character == '\'';
    }

    private static boolean isBlank(char character) {
        return character == ' ' || character >= '\t' && character <= '\r' && character != '\u000b';
    }
}
