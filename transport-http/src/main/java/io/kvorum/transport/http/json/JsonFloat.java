package io.kvorum.transport.http.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Set;

/** Floating-point numbers as in protobuf's JSON mapping: a number, a string with a number, or one of three special strings. */
final class JsonFloat {
    private static final Set<String> SPECIAL = Set.of("NaN", "Infinity", "-Infinity");

    private JsonFloat() {}

    /** @param maximum the largest finite value of the field's type */
    static double read(JsonParser in, double maximum) throws IOException {
        String text = in.currentToken().isNumeric() || in.currentToken() == JsonToken.VALUE_STRING ? in.getText() : "";
        if (SPECIAL.contains(text) || (JsonInteger.isNumber(text) && Math.abs(Double.parseDouble(text)) <= maximum)) {
            return Double.parseDouble(text);
        }
        throw JsonSyntaxException.at(in, "expected a floating-point number in the allowed range");
    }

    static String write(Number value) {
        return Double.isFinite(value.doubleValue()) ? value.toString() : "\"" + value + '"';
    }
}
