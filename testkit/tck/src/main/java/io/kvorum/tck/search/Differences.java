package io.kvorum.tck.search;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import io.kvorum.tck.Violation;
import java.util.List;

/** Compares long lists of rows or records with a short message. Experimental until plug-in authors need to call it. */
@Experimental
public final class Differences {
    private static final int SHOWN = 3;

    private Differences() {}

    /** Throws an {@link AssertionError} that shows the first elements that differ. */
    public static <T> void requireEqual(List<T> found, List<T> expected, String what) {
        if (!found.equals(expected)) {
            throw new AssertionError(describe(found, expected, what));
        }
    }

    /** The same for a difference that violates {@code rule}, whichever test finds it. */
    public static <T> void requireEqual(List<T> found, List<T> expected, String what, String rule) {
        if (!found.equals(expected)) {
            throw new Violation(describe(found, expected, what), rule);
        }
    }

    private static <T> String describe(List<T> found, List<T> expected, String what) {
        int equal = 0;
        while (equal < Math.min(found.size(), expected.size())
                && found.get(equal).equals(expected.get(equal))) {
            equal++;
        }
        return what + ": found " + found.size() + ", expected " + expected.size()
                + "; the first " + equal + " are equal. The next ones are\n  found:    "
                + found.stream().skip(equal).limit(SHOWN).toList() + "\n  expected: "
                + expected.stream().skip(equal).limit(SHOWN).toList();
    }

    /** Hexadecimal, and without the middle if that is long. */
    public static String brief(Bytes bytes) {
        return bytes.length() <= 20
                ? bytes.toString()
                : bytes.slice(0, 8) + "..." + bytes.slice(bytes.length() - 8, 8) + " (" + bytes.length() + " bytes)";
    }
}
