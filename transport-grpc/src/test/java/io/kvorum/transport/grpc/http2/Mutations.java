package io.kvorum.transport.grpc.http2;

import java.util.Arrays;
import java.util.Random;

/** Damages valid input for the fuzzers. */
final class Mutations {
    /** Seeds that each fuzzer tries; {@code -Dkvorum.fuzz.seeds} runs more. */
    static final int SEEDS = Integer.getInteger("kvorum.fuzz.seeds", 5_000);

    private static final byte[] BOUNDARIES = {0, 1, 0x0f, 0x1f, 0x20, 0x3f, 0x40, 0x7f, (byte) 0x80, (byte) 0xff};

    private Mutations() {}

    static byte[] mutate(byte[] valid, Random random) {
        byte[] bytes = valid.clone();
        for (int count = 1 + random.nextInt(2); count > 0 && bytes.length > 0; count--) {
            int at = random.nextInt(bytes.length);
            switch (random.nextInt(6)) {
                case 0, 1 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case 2 -> bytes[at] = BOUNDARIES[random.nextInt(BOUNDARIES.length)];
                case 3 -> bytes[at] += (byte) (random.nextBoolean() ? 1 : -1);
                case 4 -> bytes = Arrays.copyOf(bytes, at);
                default -> {
                    bytes = Arrays.copyOf(bytes, bytes.length + 1);
                    System.arraycopy(bytes, at, bytes, at + 1, bytes.length - at - 1);
                    bytes[at] = (byte) random.nextInt();
                }
            }
        }
        return bytes;
    }

    static byte[] randomBytes(int length, Random random) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
