package io.kvorum.tck.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KillSamplingTest {
    private static final int PAUSES = 400;

    private final KillSampling sampling = new KillSampling(new SplittableRandom(1));

    @Test
    void onlyGrowthSinceTheFirstStartMakesKillsRarer(@TempDir Path directory) throws IOException {
        assertThat(kills(directory, Probe.FIRST_START, 64)).isEqualTo(PAUSES);
        assertThat(kills(directory, "Apply", 64 + 8)).isEqualTo(PAUSES);
        assertThat(kills(directory, "Apply", 64 + 32)).isBetween(PAUSES / 5L, PAUSES / 3L);
        assertThat(kills(directory, "Defragment", 1)).isEqualTo(PAUSES);
    }

    private long kills(Path directory, String step, long mebibytes) throws IOException {
        try (var file = new RandomAccessFile(directory.resolve("rows").toFile(), "rw")) {
            file.setLength(mebibytes << 20);
        }
        return IntStream.range(0, PAUSES)
                .filter(pause -> sampling.includes(directory, step))
                .count();
    }
}
