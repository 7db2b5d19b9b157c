package io.kvorum.benchmarks.performance;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/** Formats figures that range from a flush per 100,000 operations to a million bytes per call. */
final class Numbers {
    private Numbers() {}

    /** Three significant digits, or all digits before the point. Empty for an undefined figure. */
    static String text(double value) {
        if (!Double.isFinite(value)) {
            return "";
        }
        return Math.abs(value) >= 100
                ? String.format(Locale.ROOT, "%,.0f", value)
                : new BigDecimal(value, new MathContext(3)).stripTrailingZeros().toPlainString();
    }
}
