package io.kvorum.cli;

import io.kvorum.cli.text.Durations;
import io.kvorum.cli.text.Numbers;
import io.kvorum.cli.text.Quoted;

/** Validates flag values. */
final class Values {
    private Values() {}

    /**
     * Returns the value in its stored form.
     *
     * @throws IllegalArgumentException with etcdctl's message if the value is invalid for this type
     */
    static String checked(Flag.Kind kind, String value) {
        return switch (kind) {
            case BOOL -> Boolean.toString(parseBool(value));
            case INT -> {
                Numbers.signed(value, 0);
                yield value;
            }
            case UINT -> {
                Numbers.unsigned(value, 0);
                yield value;
            }
            case DURATION -> {
                Durations.nanoseconds(value);
                yield value;
            }
            default -> value;
        };
    }

    private static boolean parseBool(String value) {
        return switch (value) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "0", "f", "F", "false", "FALSE", "False" -> false;
            default ->
                throw new IllegalArgumentException(
                        "strconv.ParseBool: parsing " + Quoted.quote(value) + ": invalid syntax");
        };
    }
}
