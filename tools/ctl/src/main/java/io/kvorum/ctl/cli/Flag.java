package io.kvorum.ctl.cli;

import org.jspecify.annotations.Nullable;

/**
 * A flag: how it is written, what it takes and what it means.
 *
 * @param name its long name, without dashes
 * @param letter its short name; 0 without one
 * @param kind what it takes
 * @param initial its value where it is not given, as text
 * @param description what it means, for people
 * @param extra whether etcdctl does not have it, so that it is unknown under that name
 */
public record Flag(String name, char letter, Kind kind, String initial, String description, boolean extra) {
    /** What a flag takes. */
    public enum Kind {
        BOOL(""),
        STRING("string"),
        STRINGS("strings"),
        INT("int"),
        UINT("uint"),
        DURATION("duration");

        private final String shown;

        Kind(String shown) {
            this.shown = shown;
        }

        /** Its name in usage texts. */
        public String shown() {
            return shown;
        }
    }

    /** A switch that is off where it is not given. */
    public static Flag bool(String name, String description) {
        return new Flag(name, '\0', Kind.BOOL, "false", description, false);
    }

    /** A text that is empty where it is not given. */
    public static Flag string(String name, String description) {
        return string(name, "", description);
    }

    /** A text. */
    public static Flag string(String name, String initial, String description) {
        return new Flag(name, '\0', Kind.STRING, initial, description, false);
    }

    /** A whole number that is 0 where it is not given. */
    public static Flag number(String name, String description) {
        return new Flag(name, '\0', Kind.INT, "0", description, false);
    }

    /** The same with a short name. */
    public Flag letter(char shortName) {
        return new Flag(name, shortName, kind, initial, description, extra);
    }

    /** The same with another value where it is not given. */
    public Flag initially(String value) {
        return new Flag(name, letter, kind, value, description, extra);
    }

    /** The same, but unknown to the program by the name {@code etcdctl}. */
    public Flag ours() {
        return new Flag(name, letter, kind, initial, description, true);
    }

    /** Its environment variable, if it is one that all commands take. */
    public String variable() {
        return variable(name);
    }

    /** The environment variable of a flag. */
    static String variable(String name) {
        return "ETCDCTL_" + name.replace('-', '_').toUpperCase(java.util.Locale.ROOT);
    }

    /** The value that counts where the flag is given without one; null if it needs one. */
    @Nullable
    String alone() {
        return kind == Kind.BOOL ? "true" : null;
    }
}
