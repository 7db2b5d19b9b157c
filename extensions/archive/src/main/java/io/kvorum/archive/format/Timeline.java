package io.kvorum.archive.format;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One history of one cluster, without gaps.
 *
 * @param number one more than that of the newest timeline when this one was created
 * @param nonce random, so that two writers never create the same timeline
 * @param createdMilliseconds by the writer's clock
 */
public record Timeline(int number, int nonce, long clusterId, long createdMilliseconds) {
    static final String MARKERS = "timelines/";

    private static final Pattern MARKER =
            Pattern.compile(MARKERS + "(\\d{9})-([0-9a-f]{8})-([0-9a-f]{16})-(\\d{1,18})");

    static Optional<Timeline> parse(String marker) {
        Matcher parts = MARKER.matcher(marker);
        return parts.matches()
                ? Optional.of(new Timeline(
                        Integer.parseInt(parts.group(1)),
                        Integer.parseUnsignedInt(parts.group(2), 16),
                        Long.parseUnsignedLong(parts.group(3), 16),
                        Long.parseLong(parts.group(4))))
                : Optional.empty();
    }

    /** The name of the object that announces this timeline. */
    String marker() {
        return String.format(
                Locale.ROOT, "%s%09d-%08x-%016x-%d", MARKERS, number, nonce, clusterId, createdMilliseconds);
    }

    String prefix(ArchiveObject.Kind kind) {
        return String.format(
                Locale.ROOT, "%016x/%s/%s/", clusterId, id(), kind.name().toLowerCase(Locale.ROOT));
    }

    /** The name that users see, such as {@code 3-9f2c41ab}. */
    public String id() {
        return String.format(Locale.ROOT, "%d-%08x", number, nonce);
    }
}
