package io.kvorum.utl.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

final class LiveKeysProperties {
    @Property(tries = 100)
    void itCountsLikeASet(@ForAll long seed, @ForAll @IntRange(min = 1, max = 2_000) int distinctKeys) {
        Random random = new Random(seed);
        LiveKeys keys = new LiveKeys();
        Set<String> model = new HashSet<>();
        for (int i = 0; i < 3_000; i++) {
            String key = Integer.toString(random.nextInt(distinctKeys));
            boolean live = random.nextInt(3) > 0;
            keys.set(key.getBytes(StandardCharsets.UTF_8), live);
            if (live) {
                model.add(key);
            } else {
                model.remove(key);
            }
            assertThat(keys.count()).isEqualTo(model.size());
        }
    }

    /** Among this many random keys, about 30 pairs have the same 32-bit hash. */
    @Example
    void keysWithTheSameHashAreCountedSeparately() {
        Random random = new Random(1);
        LiveKeys keys = new LiveKeys();
        for (int i = 0; i < 500_000; i++) {
            byte[] key = new byte[16];
            random.nextBytes(key);
            keys.set(key, true);
        }
        assertThat(keys.count()).isEqualTo(500_000);
    }
}
