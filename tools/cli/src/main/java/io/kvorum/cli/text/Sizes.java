package io.kvorum.cli.text;

/** Sizes in decimal units: {@code 20 kB}, {@code 2.1 GB} (T15). */
public final class Sizes {
    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};

    private Sizes() {}

    /** Formats a byte count. Values below 10 have one decimal place, except in bytes. */
    public static String text(long bytes) {
        if (bytes < 10) {
            return bytes + " B";
        }
        int unit = 0;
        double size = bytes;
        while (size >= 1000 && unit < UNITS.length - 1) {
            size /= 1000;
            unit++;
        }
        // Rounded to one decimal first, which is how 9.96 becomes 10 and 9.94 stays 9.9.
        double rounded = Math.floor(size * 10 + 0.5) / 10;
        if (rounded < 10) {
            long tenths = Math.round(rounded * 10);
            return tenths / 10 + "." + tenths % 10 + " " + UNITS[unit];
        }
        return (long) Math.rint(rounded) + " " + UNITS[unit];
    }
}
