package io.kvorum.examples.redis;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

// region page
/** Parses RESP2, in which a command is an array of length-prefixed strings. */
final class Resp {
    private static final int WORDS_MAX = 64;
    private static final int DIGITS_MAX = 9;

    /** Consumes one command. If it is incomplete, consumes and copies nothing, and returns an empty list. */
    static List<ByteString> read(ByteBuffer input) {
        ByteBuffer rest = input.duplicate();
        List<ByteBuffer> words = new ArrayList<>();
        try {
            int count = length(rest, '*');
            require(count > 0 && count <= WORDS_MAX, "Protocol error: too few or too many arguments");
            while (words.size() < count) {
                int length = length(rest, '$');
                words.add(rest.slice(rest.position(), length));
                rest.position(rest.position() + length);
                require(rest.get() == '\r' && rest.get() == '\n', "Protocol error: expected CRLF");
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException incomplete) {
            return List.of();
        }
        input.position(rest.position());
        return words.stream().map(ByteString::copyFrom).toList();
    }

    private static int length(ByteBuffer input, char type) {
        require(input.get() == type, "Protocol error: expected " + type);
        StringBuilder digits = new StringBuilder();
        for (byte next = input.get(); next != '\r'; next = input.get()) {
            require(next >= '0' && next <= '9' && digits.length() < DIGITS_MAX, "Protocol error: invalid length");
            digits.append((char) next);
        }
        require(input.get() == '\n' && !digits.isEmpty(), "Protocol error: invalid length");
        return Integer.parseInt(digits.toString());
    }

    static void require(boolean condition, String error) {
        if (!condition) {
            throw KvorumException.withText(StatusCode.INVALID_ARGUMENT, error);
        }
    }

    private Resp() {}
}
// endregion
