package io.kvorum.state.mvcc.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

final class PackedRevisionsProperties {
    @Property(tries = 200, seed = "1")
    void numbersOfAnyWidthComeBackAndLeaveOtherSlotsAlone(@ForAll long seed) {
        Random random = new Random(seed);
        long[][] expected = new long[IndexLeaf.ENTRIES_MAX + 1][4];
        PackedRevisions packed = new PackedRevisions(1);
        for (int bits = 1; bits <= Long.SIZE; bits++) {
            packed = packed.withCapacity(bits + 1);
            long main = number(random, bits);
            int sub = (int) number(random, bits);
            long created = random.nextBoolean() ? main : number(random, bits);
            long version = number(random, bits);
            int changed = random.nextInt(packed.capacity());

            packed = packed.withRoomFor(packed.capacity(), main, sub, created, version);
            packed.set(changed, main, sub, created, version);

            expected[changed] = new long[] {main, sub, created, version};
            for (int slot = 0; slot < packed.capacity(); slot++) {
                long[] found = {packed.main(slot), packed.sub(slot), packed.createRevision(slot), packed.version(slot)};
                assertThat(found).isEqualTo(expected[slot]);
            }
        }
    }

    private static long number(Random random, int bitsMax) {
        return random.nextLong() >>> (Long.SIZE - 1 - random.nextInt(bitsMax));
    }
}
