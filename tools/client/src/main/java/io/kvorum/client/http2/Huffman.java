package io.kvorum.client.http2;

import java.io.IOException;
import java.util.Arrays;

/** Header texts as servers shorten them (RFC 7541, appendix B). The code is canonical, so the lengths of its words say all. */
final class Huffman {
    /** Bits of the word for each byte, {@code A} for 5. */
    private static final String LENGTHS = "ISXXXXXXXTZXXZXXXXXXXXZXXXXXXXXX" + "BFFHIBDGFFDGDBBBAAABBBBBBBCDKBHF"
            + "IBCCCCCCCCCCCCCCCCCCCCCCDCDIOIJB" + "KABABABBBACCBBBABCBAABCCCCCKGJIX"
            + "PRPPRRRSRSSSSSTSTTRSTSSSSQRSRSST" + "RQPRRSSQSRRTQRSSQQRQSRSSPRRRSRRS"
            + "VVPORSRUVVVWWVTUOQVWWVWTQQVVXWWW" + "PTPQRQQSRRUUTTVSVWVVWWWWWXWWWWWV";

    private static final int LONGEST = 30;

    /** How many words have so many bits, and the bytes in the order of their words. */
    private static final int[] COUNTS = new int[LONGEST + 1];

    private static final byte[] BYTES = new byte[LENGTHS.length()];

    static {
        int next = 0;
        for (int bits = 1; bits <= LONGEST; bits++) {
            for (int i = 0; i < LENGTHS.length(); i++) {
                if (LENGTHS.charAt(i) - 'A' + 5 == bits) {
                    COUNTS[bits]++;
                    BYTES[next++] = (byte) i;
                }
            }
        }
    }

    private Huffman() {}

    /** Decodes {@code length} bytes; the longest text is 8/5 of that. */
    static byte[] decode(byte[] block, int from, int length) throws IOException {
        byte[] text = new byte[length * 8 / 5 + 1];
        int size = 0;
        int word = 0;
        int bits = 0;
        int first = 0;
        int before = 0;
        for (int bit = 0; bit < length * 8; bit++) {
            word = word << 1 | block[from + bit / 8] >> 7 - bit % 8 & 1;
            bits++;
            first <<= 1;
            if (bits > LONGEST) {
                throw new IOException("invalid HPACK block: unknown Huffman code");
            }
            if (word - first < COUNTS[bits]) {
                text[size++] = BYTES[before + word - first];
                word = 0;
                bits = 0;
                first = 0;
                before = 0;
            } else {
                first += COUNTS[bits];
                before += COUNTS[bits];
            }
        }
        if (bits > 7 || word != (1 << bits) - 1) {
            throw new IOException("invalid HPACK block: wrong Huffman padding");
        }
        return Arrays.copyOf(text, size);
    }
}
