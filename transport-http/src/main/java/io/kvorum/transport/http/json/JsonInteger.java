package io.kvorum.transport.http.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;

/** Whole numbers of 32 and 64 bits, written as a JSON number or as a string (H24). */
final class JsonInteger {
    /** Converting digits takes the square of their number, so there is an end to them; 20 are enough to say anything. */
    static final int LENGTH_MAX = 1_000;

    /** More digits than this in front of the point cannot fit; checked before they are counted out. */
    private static final int DIGITS_MAX = 40;

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*+)(\\.[0-9]++)?([eE][+-]?[0-9]++)?");

    private JsonInteger() {}

    /** The token as a value for a field of {@code bits}; unsigned ones in the bits of a signed one. */
    static long read(JsonParser in, FieldDescriptor field, int bits) throws IOException {
        boolean signed = switch (field.getType()) {
            case UINT32, UINT64, FIXED32, FIXED64 -> false;
            default -> true;
        };
        if (in.currentToken() != JsonToken.VALUE_STRING && in.currentToken() != JsonToken.FIELD_NAME) {
            return read(in, signed, bits);
        }
        String text = in.getText();
        if (!isNumber(text)) {
            throw JsonSyntaxException.at(
                    in, "invalid value for " + field.getName() + ": \"" + MessageReader.shortened(text) + "\"");
        }
        return parse(in, text, signed, bits);
    }

    static boolean isNumber(String text) {
        return text.length() <= LENGTH_MAX && NUMBER.matcher(text).matches();
    }

    /** The token, which must be a number. */
    static long read(JsonParser in, boolean signed, int bits) throws IOException {
        if (!in.currentToken().isNumeric()) {
            throw JsonSyntaxException.at(in, "expected a number");
        }
        return parse(in, in.getText(), signed, bits);
    }

    private static long parse(JsonParser in, String number, boolean signed, int bits) {
        if (number.length() <= 18 && isPlain(number)) {
            return checked(in, BigInteger.valueOf(Long.parseLong(number)), signed, bits);
        }
        BigDecimal decimal = decimal(in, number).stripTrailingZeros();
        if (decimal.scale() > 0 || decimal.precision() - (long) decimal.scale() > DIGITS_MAX) {
            throw notInRange(in, number);
        }
        return checked(in, decimal.toBigIntegerExact(), signed, bits);
    }

    private static BigDecimal decimal(JsonParser in, String number) {
        if (number.length() > LENGTH_MAX) {
            throw notInRange(in, number);
        }
        try {
            return new BigDecimal(number);
        } catch (NumberFormatException hugeExponent) {
            throw notInRange(in, number);
        }
    }

    private static JsonSyntaxException notInRange(JsonParser in, String number) {
        return JsonSyntaxException.at(in, "not an integer in the allowed range: " + MessageReader.shortened(number));
    }

    private static boolean isPlain(String number) {
        return number.indexOf('.') < 0 && number.indexOf('e') < 0 && number.indexOf('E') < 0;
    }

    private static long checked(JsonParser in, BigInteger value, boolean signed, int bits) {
        boolean fits = signed ? value.bitLength() < bits : value.signum() >= 0 && value.bitLength() <= bits;
        if (!fits) {
            throw JsonSyntaxException.at(in, "number out of range: " + value);
        }
        return value.longValue();
    }
}
