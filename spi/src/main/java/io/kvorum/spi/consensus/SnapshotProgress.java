package io.kvorum.spi.consensus;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * The progress of a snapshot transfer.
 *
 * @param bytes transferred so far
 * @param totalBytes the length of the snapshot; 0 while the sender is still preparing it
 * @param elapsed time since the transfer began
 */
public record SnapshotProgress(long bytes, long totalBytes, Duration elapsed) {
    private static final double MEBIBYTE = 1 << 20;

    /** The time left at the average rate so far; empty before the first byte. */
    public Optional<Duration> remaining() {
        if (bytes <= 0) {
            return Optional.empty();
        }
        return Optional.of(Duration.ofMillis((long) (elapsed.toMillis() * ((double) (totalBytes - bytes) / bytes))));
    }

    /** A description for log lines, such as {@code 512.0 of 2048.0 MiB, about 12 s left}. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.1f of %.1f MiB", bytes / MEBIBYTE, totalBytes / MEBIBYTE)
                + remaining()
                        .map(left -> ", about " + left.plusMillis(999).toSeconds() + " s left")
                        .orElse("");
    }
}
