package io.kvorum.formats;

import java.nio.charset.Charset;

/** Decodes HPACK's Huffman code (RFC 7541, appendix B). The code is canonical, so the lengths of its words define it. */
public final class Huffman {
    /** Bits of the word for each byte, {@code A} for 5. */
    private static final String LENGTHS = "ISXXXXXXXTZXXZXXXXXXXXZXXXXXXXXX" + "BFFHIBDGFFDGDBBBAAABBBBBBBCDKBHF"
            + "IBCCCCCCCCCCCCCCCCCCCCCCDCDIOIJB" + "KABABABBBACCBBBABCBAABCCCCCKGJIX"
            + "PRPPRRRSRSSSSSTSTTRSTSSSSQRSRSST" + "RQPRRSSQSRRTQRSSQQRQSRSSPRRRSRRS"
            + "VVPORSRUVVVWWVTUOQVWWVWTQQVVXWWW" + "PTPQRQQSRRUUTTVSVWVVWWWWWXWWWWWV";

    private static final int LONGEST = 30;

    /** All letters and digits have words up to this length: one look finds them. */
    private static final int SHORT = 8;

    /** For the next 8 bits the byte, and above it the length of its word; 0 if that is longer. */
    private static final short[] BY_PREFIX = new short[1 << SHORT];

    /** For each length the first word, and where its byte stands in {@link #BYTES}. */
    private static final int[] FIRST = new int[LONGEST + 2];

    private static final int[] PLACE = new int[LONGEST + 2];

    private static final byte[] BYTES = new byte[LENGTHS.length()];

    static {
        int place = 0;
        int word = 0;
        for (int bits = 1; bits <= LONGEST; bits++) {
            word <<= 1;
            FIRST[bits] = word;
            PLACE[bits] = place;
            for (int symbol = 0; symbol < LENGTHS.length(); symbol++) {
                if (LENGTHS.charAt(symbol) - 'A' + 5 == bits) {
                    for (int rest = 0; bits <= SHORT && rest < 1 << SHORT - bits; rest++) {
                        BY_PREFIX[(word << SHORT - bits) + rest] = (short) (bits << 8 | symbol);
                    }
                    BYTES[place++] = (byte) symbol;
                    word++;
                }
            }
        }
    }

    private Huffman() {}

    /**
     * Decodes {@code length} bytes to a text in this character set.
     *
     * @throws IllegalArgumentException if a code word or the padding is invalid
     */
    public static String decode(byte[] block, int from, int length, Charset charset) {
        byte[] text = new byte[length * 8 / 5 + 1];
        int size = 0;
        long ahead = 0;
        int bits = 0;
        int at = from;
        int end = from + length;
        while (true) {
            while (bits <= 48 && at < end) {
                ahead = ahead << 8 | block[at++] & 0xff;
                bits += 8;
            }
            // The end is filled up with ones, which begin no word that would fit into the rest.
            int next = (int) (bits >= SHORT ? ahead >> bits - SHORT : ahead << SHORT - bits | 0xff >> bits) & 0xff;
            int found = BY_PREFIX[next];
            int used = found >> 8;
            if (found != 0 && used <= bits) {
                text[size++] = (byte) found;
                bits -= used;
            } else if (bits < SHORT) {
                if (next == 0xff) {
                    return new String(text, 0, size, charset);
                }
                throw broken();
            } else {
                int longer = lengthOfLongWord(ahead, bits);
                int word = (int) (ahead >> bits - longer) & (1 << longer) - 1;
                text[size++] = BYTES[PLACE[longer] + word - FIRST[longer]];
                bits -= longer;
            }
        }
    }

    private static int lengthOfLongWord(long ahead, int bits) {
        for (int length = SHORT + 1; length <= Math.min(bits, LONGEST); length++) {
            int word = (int) (ahead >> bits - length) & (1 << length) - 1;
            int words = (length == LONGEST ? BYTES.length : PLACE[length + 1]) - PLACE[length];
            if (word - FIRST[length] < words) {
                return length;
            }
        }
        throw broken();
    }

    private static IllegalArgumentException broken() {
        return new IllegalArgumentException("invalid Huffman code");
    }
}
