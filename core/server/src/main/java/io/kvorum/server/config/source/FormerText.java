package io.kvorum.server.config.source;

import java.math.BigInteger;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Early releases read an unquoted text as a YAML 1.1 number or boolean if it looked like one, and named data directories after the result. */
final class FormerText {
    private static final Map<Pattern, Integer> RADIXES = Map.of(
            Pattern.compile("([-+]?)0b(_*[01][01_]*)"), 2,
            Pattern.compile("([-+]?)0(_*[0-7][0-7_]*)"), 8,
            Pattern.compile("([-+]?)(0|[1-9][\\d_]*)"), 10,
            Pattern.compile("([-+]?)0x(_*\\p{XDigit}[\\p{XDigit}_]*)"), 16);
    private static final String FRACTION =
            "[-+]?((\\d[\\d_]*\\.[\\d_]*|\\._*\\d[\\d_]*)([eE][-+]?\\d+)?|\\d[\\d_]*[eE][-+]?\\d+)";

    private FormerText() {}

    static String of(String plain) {
        for (Map.Entry<Pattern, Integer> radix : RADIXES.entrySet()) {
            Matcher integer = radix.getKey().matcher(plain);
            if (integer.matches()) {
                return new BigInteger(integer.group(1) + integer.group(2).replace("_", ""), radix.getValue())
                        .toString();
            }
        }
        if (plain.matches(FRACTION)) {
            double number = Double.parseDouble(plain.replace("_", ""));
            return number == (long) number ? Long.toString((long) number) : Double.toString(number);
        }
        return switch (plain) {
            case "yes", "Yes", "YES", "on", "On", "ON", "True", "TRUE" -> "true";
            case "no", "No", "NO", "off", "Off", "OFF", "False", "FALSE" -> "false";
            case ".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF" -> "Infinity";
            case "-.inf", "-.Inf", "-.INF" -> "-Infinity";
            case ".nan", ".NaN", ".NAN" -> "NaN";
            default -> plain;
        };
    }
}
