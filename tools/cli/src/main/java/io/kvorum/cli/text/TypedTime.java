package io.kvorum.cli.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A past time as a user typed it: {@code 2026-12-22T14:03:00Z}, {@code 2026-12-22 14:03}, {@code 15m ago}, {@code now},
 * {@code @1797944580}, or the output of {@code date}.
 *
 * @param isRelative whether the same text means a different time a moment later
 */
public record TypedTime(ZonedDateTime time, boolean isRelative) {
    private static final Pattern ABSOLUTE =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[Tt ](\\d\\d?):(\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?) ?(\\S*)");
    private static final Pattern AMOUNT = Pattern.compile(
            "\\G(\\d{1,9}) ?(w(?:eeks?)?|d(?:ays?)?|h(?:ours?)?|m(?:in(?:ute)?s?)?|s(?:ec(?:ond)?s?)?) ?");
    private static final Pattern EPOCH = Pattern.compile("@(\\d{1,12})(?:\\.(\\d{1,9}))?");

    /** The output of {@code date} in the C and English locales: the day and time, the zone, and the year. */
    private static final Pattern DATE =
            Pattern.compile("(?i)([a-z]{3} [a-z]{3} \\d\\d? [\\d:]{8}(?: [ap]m)?) (\\S+) (\\d{4})");

    private static final DateTimeFormatter DATE_FORMAT = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("uuuu EEE MMM d [hh:mm:ss a][HH:mm:ss]")
            .toFormatter(Locale.US)
            .withResolverStyle(ResolverStyle.STRICT);

    private static final String AGO = " ago";

    /**
     * Parses a time.
     *
     * @param now also gives the zone of a time that has none
     * @throws IllegalArgumentException if the time is invalid, ambiguous or in the future; the message says what to type instead
     */
    public static TypedTime parse(String typed, ZonedDateTime now) {
        String text = typed.strip().replaceAll("\\s+", " ");
        String lower = text.toLowerCase(Locale.ROOT);
        boolean isRelative = lower.endsWith(AGO) || lower.equals("now");
        ZonedDateTime time;
        try {
            time = isRelative ? before(now, lower) : absolute(text, now.getZone());
        } catch (DateTimeException invalid) {
            throw new IllegalArgumentException(
                    Quoted.quote(text) + " is not a valid time: " + invalid.getMessage(), invalid);
        }
        if (time.isAfter(now)) {
            throw new IllegalArgumentException(describe(time) + " is in the future; check the time zone");
        }
        return new TypedTime(time, isRelative);
    }

    private static ZonedDateTime before(ZonedDateTime now, String text) {
        String amounts = text.equals("now") ? "" : text.substring(0, text.length() - AGO.length());
        Matcher amount = AMOUNT.matcher(amounts);
        long seconds = 0;
        int end = 0;
        while (amount.find()) {
            seconds += Long.parseLong(amount.group(1))
                    * switch (amount.group(2).charAt(0)) {
                        case 'w' -> 604_800;
                        case 'd' -> 86_400;
                        case 'h' -> 3_600;
                        case 'm' -> 60;
                        default -> 1;
                    };
            end = amount.end();
        }
        if (end < amounts.length()) {
            throw unsupported(text);
        }
        return now.minusSeconds(seconds).truncatedTo(ChronoUnit.MILLIS);
    }

    private static ZonedDateTime absolute(String text, ZoneId local) {
        Matcher epoch = EPOCH.matcher(text);
        if (epoch.matches()) {
            String fraction = (Objects.requireNonNullElse(epoch.group(2), "") + "000000000").substring(0, 9);
            return Instant.ofEpochSecond(Long.parseLong(epoch.group(1)), Long.parseLong(fraction))
                    .atZone(local);
        }
        Matcher date = DATE.matcher(text);
        if (date.matches()) {
            return inZone(LocalDateTime.parse(date.group(3) + " " + date.group(1), DATE_FORMAT), date.group(2), local);
        }
        Matcher parts = ABSOLUTE.matcher(text);
        if (!parts.matches()) {
            throw unsupported(text);
        }
        String hour = (parts.group(2).length() == 1 ? "0" : "") + parts.group(2);
        LocalDateTime time = LocalDateTime.parse(
                parts.group(1) + "T" + hour + ":" + parts.group(3).replace(',', '.'));
        ZoneId zone = parts.group(4).isEmpty() ? local : zone(parts.group(4));
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
        if (offsets.size() != 1) {
            throw new IllegalArgumentException(Quoted.quote(text)
                    + (offsets.isEmpty() ? " does not exist in " : " occurs twice in ") + zone
                    + " because the clocks change; add an offset such as "
                    + zone.getRules().getOffset(time));
        }
        return time.atZone(zone);
    }

    /** The abbreviation that {@code date} prints is unambiguous if it is that of the local zone at that time. */
    private static ZonedDateTime inZone(LocalDateTime time, String name, ZoneId local) {
        DateTimeFormatter abbreviation = DateTimeFormatter.ofPattern("zzz", Locale.US);
        return local.getRules().getValidOffsets(time).stream()
                .map(offset -> ZonedDateTime.ofStrict(time, offset, local))
                .filter(candidate -> abbreviation.format(candidate).equalsIgnoreCase(name))
                .findFirst()
                .orElseGet(() -> time.atZone(zone(name)));
    }

    /**
     * Rejects ambiguous abbreviations (all except Z, UTC and GMT), and forms such as "GMT+1", whose sign has the
     * opposite meaning in POSIX.
     */
    private static ZoneId zone(String name) {
        String upper = name.toUpperCase(Locale.ROOT);
        if (List.of("Z", "UTC", "GMT").contains(upper)) {
            return ZoneOffset.UTC;
        }
        if (!name.matches("[+-].*|[A-Za-z]+/.*")) {
            throw new IllegalArgumentException("the time zone " + Quoted.quote(name)
                    + " is ambiguous; use UTC, an offset such as +01:00, or a name such as Europe/Berlin");
        }
        return ZoneId.of(ZoneId.getAvailableZoneIds().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .orElse(name));
    }

    private static IllegalArgumentException unsupported(String text) {
        return new IllegalArgumentException(
                Quoted.quote(text) + " is ambiguous or not a time; write a date and a time as in"
                        + " \"2026-12-22 14:03\" or 2026-12-22T14:03:00Z, or a duration as in \"15m ago\"");
    }

    private static String describe(ZonedDateTime time) {
        String text = DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
        return time.getZone() instanceof ZoneOffset ? text : text + " (" + time.getZone() + ")";
    }

    public Instant instant() {
        return time.toInstant();
    }

    /** In RFC 3339, followed by the zone's name unless the zone is a fixed offset. */
    @Override
    public String toString() {
        return describe(time);
    }
}
