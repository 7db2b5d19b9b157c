package io.kvorum.tck.search;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Draws the sizes and the mix of steps for one seed. Consecutive seeds take turns at the scales, so a few seeds reach all of them.
 * Experimental until plug-in authors need to call it.
 */
@Experimental
public final class Sizes {
    /** The largest value or record that the search writes, if the plug-in's limit allows it. */
    public static final int BYTES_MAX = 2 << 20;

    private static final int COUNT_MAX = 50_000;
    private static final Scale SMALL = new Scale(60, 12, 300, 1 << 20);
    private static final Scale MEDIUM = new Scale(24, 4_500, 20_000, 4 << 20);
    private static final Scale MANY = new Scale(14, COUNT_MAX, 200, 12 << 20);
    private static final Scale LARGE = new Scale(16, 40, BYTES_MAX, 20 << 20);
    private static final List<Scale> SCALES = List.of(SMALL, MEDIUM, LARGE, MEDIUM, SMALL, SMALL, MANY);

    private final SplittableRandom random;
    private final Scale scale;
    private final boolean kills;
    private long countLeft;
    private long bytesLeft;
    private boolean first = true;

    /** @param totalBytes what a scenario may write in total, which bounds its time and heap */
    private record Scale(int steps, int count, int bytes, int totalBytes) {}

    /** {@code count} rows or records of at most {@code bytes} each. */
    public record Amount(int count, int bytes) {}

    /** A kind of step, and how frequent it is on average. */
    public record Kind<S>(int weight, Supplier<List<S>> steps) {}

    Sizes(long seed, boolean kills) {
        this.kills = kills;
        random = new SplittableRandom(seed);
        scale = SCALES.get(Math.floorMod(seed, SCALES.size()));
        // Each kill reads all rows again, so less follows the largest write.
        countLeft = Math.max(2_000, (kills && scale.equals(MANY) ? 3L : 5L) * scale.count() / 2);
        bytesLeft = scale.totalBytes();
    }

    public SplittableRandom random() {
        return random;
    }

    /** Whether the process is killed during the steps. */
    public boolean kills() {
        return kills;
    }

    /** The size of the next write. The first one is at the top of the scale, and half of the others are near it while the totals allow. */
    public Amount amount() {
        int count = size(random, scale.count());
        int bytes = random.nextInt(12) == 0 ? 0 : size(random, scale.bytes());
        if (first || random.nextBoolean()) {
            int shift = first ? 0 : random.nextInt(3);
            if (scale.equals(LARGE)) {
                bytes = scale.bytes() >> shift;
                count = first ? scale.count() : count;
            } else {
                count = scale.count() >> shift;
                bytes = (int) Math.min(bytes, bytesLeft / 2 / count);
            }
        }
        first = false;
        count = (int) Math.max(1, Math.min(count, Math.min(countLeft * 2 / 3, bytesLeft * 2 / 3 / (bytes + 1))));
        bytes = (int) Math.min(bytes, Math.max(100, bytesLeft / 2));
        countLeft = Math.max(10, countLeft - count);
        bytesLeft = Math.max(1_000, bytesLeft - (long) count * bytes);
        return new Amount(count, bytes);
    }

    /**
     * Draws the steps that follow {@code start}. Each seed has its own weights, and leaves out some kinds. The others are drawn without
     * replacement, so that a short scenario has a wide variety.
     */
    public <S> List<S> mix(S start, List<Kind<S>> kinds) {
        List<Kind<S>> urn = new ArrayList<>(List.of(kinds.get(0)));
        for (Kind<S> kind : kinds) {
            int factor = random.nextInt(6) == 0 ? 0 : random.nextInt(4) == 0 ? 2 : 1;
            urn.addAll(Collections.nCopies(kind.weight() * factor, kind));
        }
        List<S> steps = new ArrayList<>(List.of(start));
        // Each step with kills costs several recoveries.
        for (int drawn = 0; steps.size() < (kills ? scale.steps() / 6 + 7 : scale.steps()); drawn++) {
            if (drawn % urn.size() == 0) {
                Collections.shuffle(urn, new Random(random.nextLong()));
            }
            steps.addAll(urn.get(drawn % urn.size()).steps().get());
        }
        return steps;
    }

    /** A number from 1 to {@code max}. All orders of magnitude are equally likely, and half of the numbers are at or next to a round one. */
    public static int size(SplittableRandom random, int max) {
        int size = (int) Math.pow(max + 1.0, random.nextDouble());
        int rounded = switch (random.nextInt(4)) {
            case 0 -> Integer.highestOneBit(size) * 2 + random.nextInt(-1, 2);
            case 1 -> (int) Math.pow(10, Math.rint(Math.log10(size))) + random.nextInt(-1, 2);
            default -> size;
        };
        return Math.max(1, Math.min(max, rounded));
    }

    /** Content of at most {@code bytesMax} bytes, and often of exactly that size: random, compressible, or all 0x00 or 0xff. */
    public static Bytes content(SplittableRandom random, int bytesMax) {
        int length = switch (random.nextInt(10)) {
            case 0 -> Math.min(bytesMax, random.nextInt(2));
            case 1, 2, 3 -> random.nextInt(bytesMax + 1);
            default -> bytesMax;
        };
        byte[] content = new byte[length];
        random.nextBytes(content);
        int form = random.nextInt(8);
        if (form < 3) {
            Arrays.fill(content, form == 0 ? length / 2 : 0, length, (byte) (form == 2 ? 0xff : 0));
        }
        return Bytes.wrap(content);
    }

    /** Zeros between a random beginning and end. Large amounts of them need little memory on the simulated volume. */
    public static Bytes sparse(SplittableRandom random, int length) {
        byte[] content = new byte[length];
        for (int i = 0; i < Math.min(length, 16); i++) {
            content[i] = content[length - 1 - i] = (byte) random.nextInt();
        }
        return Bytes.wrap(content);
    }

    /** The numbers that shrinking tries in place of {@code size}. */
    public static IntStream smaller(int size) {
        return IntStream.of(1, size / 8, size / 2, size - size / 4)
                .filter(smaller -> smaller > 0 && smaller < size)
                .distinct();
    }
}
