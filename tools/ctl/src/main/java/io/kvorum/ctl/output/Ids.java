package io.kvorum.ctl.output;

/** Ids as they are shown (T12, T13). */
public final class Ids {
    private static final int DIGITS = 16;

    private Ids() {}

    /** A lease: 16 digits, with zeros before it. */
    public static String lease(long id) {
        String digits = Long.toHexString(id);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }

    /** A member or a cluster in a sentence: 16 places, with blanks before it. */
    static String padded(long id) {
        String digits = Long.toHexString(id);
        return " ".repeat(DIGITS - digits.length()) + digits;
    }
}
