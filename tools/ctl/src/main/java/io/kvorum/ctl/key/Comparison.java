package io.kvorum.ctl.key;

import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.Compare.CompareResult;
import io.kvorum.api.etcdserverpb.Compare.CompareTarget;
import io.kvorum.cli.Failure;
import io.kvorum.cli.text.Numbers;
import io.kvorum.cli.text.Quoted;
import io.kvorum.cli.text.Text;

/** A line such as {@code value("key") = "text"} (T113, T121–T124). */
final class Comparison {
    private final String line;
    private final String target;
    private String key = "";
    private String operator = "";
    private String value = "";
    private String rest = "";

    private Comparison(String line, String target) {
        this.line = line;
        this.target = target;
    }

    /** @param isExact whether to reject lease comparisons, on which etcdctl panics (T11) */
    static Compare parse(String line, boolean isExact) {
        int bracket = line.indexOf('(');
        if (bracket < 0) {
            throw invalid("malformed comparison: " + line);
        }
        Comparison comparison = new Comparison(line, line.substring(0, bracket));
        if (!comparison.read(line.substring(bracket + 1))) {
            throw invalid("malformed comparison: " + line + "; got " + comparison.target + "("
                    + Quoted.quote(comparison.key) + ") " + comparison.operator + " "
                    + Quoted.quote(comparison.value));
        }
        if (!comparison.rest.isEmpty() && !comparison.rest.startsWith("#")) {
            throw invalid(
                    "malformed comparison: " + line + " (text after the value; put each comparison on its own line)");
        }
        if (isExact && comparison.target.equals("lease")) {
            throw invalid("malformed comparison: " + line + " (leases cannot be compared)");
        }
        return comparison.compare();
    }

    /** Parses {@code "key") operator "value"}. Returns false on a syntax error; the parts before the error remain set. */
    private boolean read(String text) {
        int keyBegin = skipSpaces(text, 0);
        int keyEnd = Quoted.end(text, keyBegin);
        if (keyEnd < 0) {
            return false;
        }
        try {
            key = Quoted.unquote(text.substring(keyBegin, keyEnd));
            if (!text.startsWith(")", keyEnd)) {
                return false;
            }
            int operatorBegin = skipSpaces(text, keyEnd + 1);
            int operatorEnd = text.indexOf(' ', operatorBegin);
            operator = text.substring(operatorBegin, operatorEnd < 0 ? text.length() : operatorEnd);
            int valueBegin = skipSpaces(text, operatorEnd < 0 ? text.length() : operatorEnd);
            int valueEnd = Quoted.end(text, valueBegin);
            if (valueEnd < 0) {
                return false;
            }
            value = Quoted.unquote(text.substring(valueBegin, valueEnd));
            rest = text.substring(valueEnd).strip();
            return true;
        } catch (IllegalArgumentException wrongEscape) {
            return false;
        }
    }

    private static int skipSpaces(String text, int begin) {
        int at = begin;
        while (at < text.length() && text.charAt(at) == ' ') {
            at++;
        }
        return at;
    }

    private Compare compare() {
        Compare.Builder compare = Compare.newBuilder().setKey(Text.message(key));
        switch (target) {
            case "ver", "version" -> compare.setTarget(CompareTarget.VERSION).setVersion(number(10));
            case "c", "create" -> compare.setTarget(CompareTarget.CREATE).setCreateRevision(number(10));
            case "m", "mod" -> compare.setTarget(CompareTarget.MOD).setModRevision(number(10));
            case "val", "value" -> compare.setTarget(CompareTarget.VALUE).setValue(Text.message(value));
            case "lease" -> compare.setTarget(CompareTarget.LEASE).setLease(number(16));
            default -> throw invalid("malformed comparison: " + line + " (unknown target " + target + ")");
        }
        return compare.setResult(result()).build();
    }

    private long number(int radix) {
        try {
            return Numbers.signed(value, radix);
        } catch (NumberFormatException wrong) {
            throw invalid("invalid txn compare request: " + line);
        }
    }

    private CompareResult result() {
        return switch (operator) {
            case "=" -> CompareResult.EQUAL;
            case "!=" -> CompareResult.NOT_EQUAL;
            case ">" -> CompareResult.GREATER;
            case "<" -> CompareResult.LESS;
            default -> throw invalid("malformed comparison: " + line + " (unknown operator " + operator + ")");
        };
    }

    private static Failure invalid(String message) {
        return new Failure(Failure.INVALID_INPUT, message);
    }
}
