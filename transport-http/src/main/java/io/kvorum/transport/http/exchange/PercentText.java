package io.kvorum.transport.http.exchange;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Texts of addresses and forms, whose characters stand for bytes, as people read them. */
public final class PercentText {
    private static final int ESCAPE_LENGTH = 3;

    private PercentText() {}

    /**
     * Takes the escapes out of a text. Each byte that is no part of a character becomes U+FFFD (V15).
     *
     * @param text one character for each byte, as requests have it
     * @param plusIsBlank as in forms, but not in paths
     * @throws IllegalArgumentException if an escape is broken; the message is that of Go's library
     */
    public static String decode(String text, boolean plusIsBlank) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        int length = 0;
        int highBits = 0;
        for (int i = 0; i < bytes.length; i++) {
            byte next = bytes[i];
            if (next == '%') {
                next = (byte) escaped(text, i);
                i += ESCAPE_LENGTH - 1;
            } else if (next == '+' && plusIsBlank) {
                next = ' ';
            }
            highBits |= next;
            bytes[length++] = next;
        }
        return highBits < 0
                ? characters(ByteBuffer.wrap(bytes, 0, length))
                : new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    }

    /**
     * Reads the parameters of an address or a form, in their order.
     *
     * @param parameter told each name and value
     * @param malformed told why one cannot be read, in the words of Go's library
     */
    public static void takeApart(
            String text, BiConsumer<String, String> parameter, Consumer<IllegalArgumentException> malformed) {
        for (String part : text.split("&")) {
            try {
                if (part.indexOf(';') >= 0) {
                    throw new IllegalArgumentException("invalid semicolon separator in query");
                }
                if (!part.isEmpty()) {
                    int equals = part.indexOf('=');
                    String name = equals < 0 ? part : part.substring(0, equals);
                    String value = equals < 0 ? "" : part.substring(equals + 1);
                    parameter.accept(decode(name, true), decode(value, true));
                }
            } catch (IllegalArgumentException cause) {
                malformed.accept(cause);
            }
        }
    }

    private static int escaped(String text, int start) {
        int end = Math.min(text.length(), start + ESCAPE_LENGTH);
        int high = end - start < ESCAPE_LENGTH ? -1 : hexadecimal(text.charAt(start + 1));
        int low = high < 0 ? -1 : hexadecimal(text.charAt(start + 2));
        if (low < 0) {
            throw new IllegalArgumentException("invalid URL escape \"" + text.substring(start, end) + "\"");
        }
        return high << 4 | low;
    }

    private static int hexadecimal(char digit) {
        return digit < 0x80 ? Character.digit(digit, 16) : -1;
    }

    private static String characters(ByteBuffer in) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        CharBuffer out = CharBuffer.allocate(in.remaining());
        CoderResult result = decoder.decode(in, out, true);
        while (result.isMalformed()) {
            for (int i = 0; i < result.length(); i++) {
                in.get();
                out.put('\ufffd');
            }
            result = decoder.decode(in, out, true);
        }
        return out.flip().toString();
    }
}
