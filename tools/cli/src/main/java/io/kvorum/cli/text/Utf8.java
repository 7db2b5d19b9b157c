package io.kvorum.cli.text;

/** Decodes UTF-8 one character at a time, so that an invalid byte can be distinguished from U+FFFD. */
final class Utf8 {
    private Utf8() {}

    /** The length in bytes of the character at an offset; 0 if the sequence there is invalid. */
    static int length(byte[] bytes, int at) {
        int first = bytes[at] & 0xff;
        int length = first < 0x80 ? 1 : first < 0xc2 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf5 ? 4 : 0;
        if (length == 0 || at + length > bytes.length) {
            return 0;
        }
        for (int i = 1; i < length; i++) {
            if ((bytes[at + i] & 0xc0) != 0x80) {
                return 0;
            }
        }
        int character = character(bytes, at, length);
        boolean tooLong = length == 3 && character < 0x800 || length == 4 && character < 0x10000;
        boolean surrogate = character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE;
        return tooLong || surrogate || character > Character.MAX_CODE_POINT ? 0 : length;
    }

    /** Decodes the code point of a sequence with this length. */
    static int character(byte[] bytes, int at, int length) {
        if (length == 1) {
            return bytes[at];
        }
        int character = bytes[at] & 0xff >> length + 1;
        for (int i = 1; i < length; i++) {
            character = character << 6 | bytes[at + i] & 0x3f;
        }
        return character;
    }
}
