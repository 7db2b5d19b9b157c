package io.kvorum.server.logging;

import java.util.Locale;

/** Writes one JSON object in one line. For one thread. */
public final class JsonLine {
    private final StringBuilder line = new StringBuilder(256).append('{');

    /** Adds a text. */
    public JsonLine text(String name, String value) {
        quote(key(name), value);
        return this;
    }

    /** Adds a number or a truth value as such, and anything else as its text. */
    public JsonLine value(String name, Object value) {
        if (value instanceof Number || value instanceof Boolean) {
            key(name).append(value);
            return this;
        }
        return text(name, String.valueOf(value));
    }

    /** The whole line with its end. */
    public String end() {
        return line.append("}\n").toString();
    }

    private StringBuilder key(String name) {
        return quote(separate(), name).append(':');
    }

    private StringBuilder separate() {
        char last = line.charAt(line.length() - 1);
        return last == '{' ? line : line.append(',');
    }

    private static StringBuilder quote(StringBuilder line, String text) {
        line.append('"');
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            switch (character) {
                case '"' -> line.append("\\\"");
                case '\\' -> line.append("\\\\");
                case '\n' -> line.append("\\n");
                case '\t' -> line.append("\\t");
                case '\r' -> line.append("\\r");
                default -> {
                    if (character < 0x20) {
                        line.append(String.format(Locale.ROOT, "\\u%04x", (int) character));
                    } else {
                        line.append(character);
                    }
                }
            }
        }
        return line.append('"');
    }
}
