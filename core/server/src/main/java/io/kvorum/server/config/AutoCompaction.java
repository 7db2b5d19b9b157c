package io.kvorum.server.config;

import io.kvorum.spi.config.ConfigKey;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Reads what automatic compaction is to leave (C50); nothing given means no compaction. */
public final class AutoCompaction {
    private static final ConfigKey<Duration> RETENTION = ConfigKey.duration("retention", Duration.ZERO, "A duration.");

    private AutoCompaction() {}

    /**
     * The time for which the history is kept, from a duration or a whole number of hours; zero for ever.
     *
     * @throws IllegalArgumentException with the end of a sentence that begins with the text
     */
    public static Duration period(String text) {
        String number = plain(text);
        Duration period = RETENTION.parse(number.matches("\\d+") ? number + "h" : text.isEmpty() ? "0" : text);
        if (period.isNegative()) {
            throw new IllegalArgumentException("must not be negative");
        }
        return period;
    }

    /**
     * How many revisions are kept; 0 for all.
     *
     * @throws IllegalArgumentException with the end of a sentence that begins with the text
     */
    public static long revisions(String text) {
        String number = plain(text);
        if (!number.matches("\\d{0,18}")) {
            throw new IllegalArgumentException("must be a whole number of revisions");
        }
        return number.isEmpty() ? 0 : Long.parseLong(number);
    }

    /** Helm writes 1000000 as 1e+06. */
    private static String plain(String text) {
        // Java 25 takes 0.1 s of CPU time to set up large decimals, so the usual numbers do without.
        if (text.matches("0|[1-9]\\d*") || !text.matches("\\d+(\\.\\d*)?([eE]\\+?\\d{1,2})?")) {
            return text;
        }
        BigDecimal number = new BigDecimal(text).stripTrailingZeros();
        return number.scale() <= 0 ? number.toPlainString() : text;
    }

    static Optional<String> problem(String text, Function<String, ?> reading) {
        try {
            reading.apply(text);
            return Optional.empty();
        } catch (IllegalArgumentException invalid) {
            return Optional.of("error parsing CompactionRetention: \"" + text + "\" " + invalid.getMessage());
        }
    }
}
