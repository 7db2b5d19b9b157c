package io.kvorum.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.Deflater;
import org.junit.jupiter.api.Test;

final class PodValuesTest {
    private static final int BYTES = PodValues.DEFAULT_BYTES;

    @Test
    void theSeedDeterminesTheValue() {
        assertThat(PodValues.of(7, BYTES))
                .hasSize(BYTES)
                .isEqualTo(PodValues.of(7, BYTES))
                .isNotEqualTo(PodValues.of(8, BYTES));
    }

    @Test
    void aValueCanEndAnywhere() {
        for (int length = 0; length < 500; length++) {
            assertThat(PodValues.of(7, length)).isEqualTo(Arrays.copyOf(PodValues.of(7, BYTES), length));
        }
    }

    @Test
    void anUpdateChangesOnlyAFewFields() {
        for (int bytes : new int[] {8, 450, BYTES}) {
            byte[] original = PodValues.of(7, bytes);
            byte[] before = PodValues.version(original, 7, 100);
            byte[] after = PodValues.version(original, 7, 101);
            assertThat(original).isEqualTo(PodValues.of(7, bytes));
            assertThat(IntStream.range(0, bytes)
                            .filter(i -> before[i] != after[i])
                            .count())
                    .isBetween(1L, 48L);
        }
    }

    @Test
    void valuesCompressTwoToThreeTimes() {
        assertThat(separateRatio()).isBetween(2.5, 3.0);
    }

    @Test
    void compressingValuesTogetherGainsLittle() {
        byte[] together = new byte[100 * BYTES];
        for (int seed = 0; seed < 100; seed++) {
            System.arraycopy(PodValues.of(seed, BYTES), 0, together, seed * BYTES, BYTES);
        }
        assertThat(ratio(together)).isLessThan(1.3 * separateRatio());
    }

    private static double separateRatio() {
        return LongStream.range(0, 100)
                .mapToDouble(seed -> ratio(PodValues.of(seed, BYTES)))
                .average()
                .orElseThrow();
    }

    private static double ratio(byte[] value) {
        Deflater deflater = new Deflater();
        deflater.setInput(value);
        deflater.finish();
        int compressed = deflater.deflate(new byte[2 * value.length]);
        deflater.end();
        return (double) value.length / compressed;
    }
}
