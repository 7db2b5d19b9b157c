package io.kvorum.state.cluster;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What counts of a version: patches are compatible. */
public record ReleaseVersion(int major, int minor) {
    /** Up to nine digits each, so that they are numbers. */
    private static final Pattern FORM = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(\\.\\d{1,9}([-+][0-9A-Za-z.+-]*)?)?");

    /** Reads a text such as {@code 3.7.1}; empty if it is no version. */
    public static Optional<ReleaseVersion> parse(String text) {
        Matcher matcher = FORM.matcher(text);
        return matcher.matches()
                ? Optional.of(
                        new ReleaseVersion(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2))))
                : Optional.empty();
    }

    /** Whether this one is newer. */
    public boolean isAbove(ReleaseVersion other) {
        return major != other.major ? major > other.major : minor > other.minor;
    }

    /** Whether this one came right after the other. */
    public boolean isNextAbove(ReleaseVersion other) {
        return major == other.major && minor == other.minor + 1;
    }

    /** As people say it, such as {@code 3.7}. */
    public String shortText() {
        return major + "." + minor;
    }

    /** The form in which members agree on it. */
    @Override
    public String toString() {
        return major + "." + minor + ".0";
    }
}
