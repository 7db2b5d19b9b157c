package io.kvorum.ctl.shell;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits a line into words by the rules of {@code sh}: {@code '…'} is literal; in {@code "…"} a backslash escapes {@code "}, {@code \},
 * {@code $}, a backtick or a newline; elsewhere it escapes any character; {@code #} begins a comment. Variables, pipes and globs are not
 * supported: {@link #operator} reports operators that a user may expect to work.
 */
final class TypedLine {
    private static final String OPERATORS = "|<>&;";

    /**
     * A word and its position in the line.
     *
     * @param quote the opening quote; 0 for none
     */
    record Word(String text, int begin, int end, char quote) {}

    private final String line;
    private final List<Word> words = new ArrayList<>();
    private boolean isOpen;
    private String operator = "";
    private int at;

    private TypedLine(String line) {
        this.line = line;
    }

    /** Splits a line, or several that belong together. */
    static TypedLine of(String line) {
        TypedLine typed = new TypedLine(line);
        typed.read();
        return typed;
    }

    List<Word> words() {
        return words;
    }

    List<String> texts() {
        return words.stream().map(Word::text).toList();
    }

    /** Whether the next line continues this one, because of an unterminated quote or a trailing backslash. */
    boolean isOpen() {
        return isOpen;
    }

    /** The first unquoted character that {@code sh} would treat as an operator; empty if there is none. */
    String operator() {
        return operator;
    }

    private void read() {
        while (at < line.length()) {
            char character = line.charAt(at);
            if (character == '#') {
                int end = line.indexOf('\n', at);
                at = end < 0 ? line.length() : end;
            } else if (Character.isWhitespace(character)) {
                at++;
            } else if (character == '\\' && line.startsWith("\n", skipCarriageReturn(at + 1))) {
                at = skipCarriageReturn(at + 1) + 1;
            } else {
                words.add(word());
            }
        }
    }

    private Word word() {
        int begin = at;
        char first = line.charAt(at);
        StringBuilder text = new StringBuilder();
        while (at < line.length() && !Character.isWhitespace(line.charAt(at))) {
            char character = line.charAt(at++);
            switch (character) {
                case '\'' -> {
                    int end = line.indexOf('\'', at);
                    isOpen |= end < 0;
                    text.append(line, at, end < 0 ? line.length() : end);
                    at = end < 0 ? line.length() : end + 1;
                }
                case '"' -> quoted(text);
                case '\\' -> escaped(text);
                default -> {
                    text.append(character);
                    if (OPERATORS.indexOf(character) >= 0 && operator.isEmpty()) {
                        operator = String.valueOf(character);
                    }
                }
            }
        }
        return new Word(text.toString(), begin, at, first == '"' || first == '\'' ? first : 0);
    }

    private void quoted(StringBuilder text) {
        while (at < line.length()) {
            char character = line.charAt(at++);
            if (character == '"') {
                return;
            }
            if (character == '\\'
                    && at < line.length()
                    && ("\"\\$`\n".indexOf(line.charAt(at)) >= 0 || line.startsWith("\r\n", at))) {
                escaped(text);
            } else {
                text.append(character);
            }
        }
        isOpen = true;
    }

    /** Reads the character after a backslash. An escaped newline is dropped. */
    private void escaped(StringBuilder text) {
        at = skipCarriageReturn(at);
        if (at == line.length()) {
            isOpen = true;
        } else if (line.charAt(at) == '\n') {
            at++;
        } else {
            text.append(line.charAt(at++));
        }
    }

    /** Skips the first half of a CRLF line ending, so that a backslash before it continues the line. */
    private int skipCarriageReturn(int index) {
        boolean endsLine = index + 1 == line.length() || line.startsWith("\n", index + 1);
        return endsLine && line.startsWith("\r", index) ? index + 1 : index;
    }

    /** Escapes a text so that it parses as one word. */
    static String escape(String text) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (Character.isWhitespace(character) || "\"'\\#|<>&;$`".indexOf(character) >= 0) {
                escaped.append('\\');
            }
            escaped.append(character);
        }
        return escaped.toString();
    }
}
