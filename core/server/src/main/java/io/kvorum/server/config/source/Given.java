package io.kvorum.server.config.source;

/**
 * A value as somebody wrote it, not looked at yet.
 *
 * @param formerText the value as earlier releases read it: data directories may be named after that
 */
public record Given(String name, String text, Origin origin, String formerText) {
    public Given(String name, String text, Origin origin) {
        this(name, text, origin, text);
    }

    Given withText(String newText) {
        return new Given(name, newText, origin, formerText);
    }
}
