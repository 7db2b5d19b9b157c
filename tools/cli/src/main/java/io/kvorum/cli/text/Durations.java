package io.kvorum.cli.text;

import java.math.BigDecimal;

/** Formats and parses durations as Go does: {@code 1m30s}, {@code 662.041µs} (T16). */
public final class Durations {
    private static final long MICROSECOND = 1_000;
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000_000_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    private Durations() {}

    /** Formats a duration given in nanoseconds. */
    public static String text(long nanoseconds) {
        if (nanoseconds == 0) {
            return "0s";
        }
        String sign = nanoseconds < 0 ? "-" : "";
        long size = Math.abs(nanoseconds);
        if (size < MICROSECOND) {
            return sign + size + "ns";
        }
        if (size < MILLISECOND) {
            return sign + decimal(size, MICROSECOND) + "µs";
        }
        if (size < SECOND) {
            return sign + decimal(size, MILLISECOND) + "ms";
        }
        StringBuilder text = new StringBuilder(sign);
        if (size >= HOUR) {
            text.append(size / HOUR).append('h');
        }
        if (size >= MINUTE) {
            text.append(size / MINUTE % 60).append('m');
        }
        return text.append(decimal(size % MINUTE, SECOND)).append('s').toString();
    }

    /** Formats a value in a unit, without trailing zeros. */
    private static String decimal(long size, long unit) {
        if (size % unit == 0) {
            return Long.toString(size / unit);
        }
        String fraction = Long.toString(unit + size % unit).substring(1);
        int end = fraction.length();
        while (fraction.charAt(end - 1) == '0') {
            end--;
        }
        return size / unit + "." + fraction.substring(0, end);
    }

    /**
     * Parses a duration such as {@code 1h2m} or {@code 1.5s} into nanoseconds.
     *
     * @throws IllegalArgumentException with the text that etcdctl shows
     */
    public static long nanoseconds(String text) {
        boolean negative = text.startsWith("-");
        String rest = negative || text.startsWith("+") ? text.substring(1) : text;
        if (rest.equals("0")) {
            return 0;
        }
        if (rest.isEmpty()) {
            throw invalid(text);
        }
        BigDecimal sum = BigDecimal.ZERO;
        int at = 0;
        while (at < rest.length()) {
            int unit = after(rest, at, true);
            int next = after(rest, unit, false);
            String number = rest.substring(at, unit);
            if (number.isEmpty() || number.equals(".") || number.indexOf('.') != number.lastIndexOf('.')) {
                throw invalid(text);
            }
            if (unit == next) {
                throw new IllegalArgumentException("time: missing unit in duration " + Quoted.quote(text));
            }
            sum = sum.add(new BigDecimal(number).multiply(BigDecimal.valueOf(unit(rest.substring(unit, next), text))));
            at = next;
        }
        if (sum.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw invalid(text);
        }
        return negative ? -sum.longValue() : sum.longValue();
    }

    /**
     * Returns the end of the run that starts at {@code begin}: a run of digits and points if {@code number} is true,
     * and of any other characters if it is false.
     */
    private static int after(String text, int begin, boolean number) {
        int at = begin;
        while (at < text.length()) {
            char character = text.charAt(at);
            if ((character == '.' || character >= '0' && character <= '9') != number) {
                break;
            }
            at++;
        }
        return at;
    }

    private static long unit(String name, String text) {
        return switch (name) {
            case "ns" -> 1;
            case "us", "µs", "μs" -> MICROSECOND;
            case "ms" -> MILLISECOND;
            case "s" -> SECOND;
            case "m" -> MINUTE;
            case "h" -> HOUR;
            default ->
                throw new IllegalArgumentException(
                        "time: unknown unit " + Quoted.quote(name) + " in duration " + Quoted.quote(text));
        };
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("time: invalid duration " + Quoted.quote(text));
    }
}
