package io.kvorum.tck.search;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Chooses the pauses of the writer at which its directory is copied and recovered. That costs time in proportion to its size, which a
 * plug-in's write amplification may raise to hundreds of megabytes, so a large directory is recovered at fewer of them.
 */
final class KillSampling {
    private static final long GROWTH_BYTES_PER_PAUSE = 8 << 20;

    private final SplittableRandom random;
    private long emptyBytes;

    KillSampling(SplittableRandom random) {
        this.random = random;
    }

    /** Only growth since the first start counts. Otherwise a plug-in that preallocates its files would rarely be killed. */
    boolean includes(Path directory, String step) {
        long bytes = size(directory.toFile());
        if (step.equals(Probe.FIRST_START)) {
            emptyBytes = bytes;
        }
        return random.nextDouble() * (bytes - emptyBytes) <= GROWTH_BYTES_PER_PAUSE;
    }

    /** A file that vanishes meanwhile counts as empty. */
    private static long size(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Arrays.stream(children).mapToLong(KillSampling::size).sum();
    }
}
