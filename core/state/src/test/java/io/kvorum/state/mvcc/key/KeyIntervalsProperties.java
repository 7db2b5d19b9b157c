package io.kvorum.state.mvcc.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Whatever is added, taken out and united, the set holds the same keys as a plain list of them. */
class KeyIntervalsProperties {
    private static final ByteString BEHIND = ByteString.copyFrom(new byte[1]);
    private static final List<ByteString> KEYS = "a a\0 aa b b\0 bb c d e f"
            .lines()
            .flatMap(line -> Arrays.stream(line.split(" ")))
            .map(ByteString::copyFromUtf8)
            .toList();

    @Property(tries = 500)
    void itHoldsWhatAListWouldHold(@ForAll long seed) {
        Random random = new Random(seed);
        KeyIntervals intervals = new KeyIntervals();
        TreeSet<ByteString> list = new TreeSet<>(ByteString.unsignedLexicographicalComparator());
        for (int step = 0; step < 20; step++) {
            ByteString key = any(random);
            if (random.nextInt(4) == 0) {
                intervals.remove(key);
                list.remove(key);
            } else if (random.nextInt(4) == 0) {
                KeyIntervals other = new KeyIntervals();
                add(other, interval(random, key), list);
                intervals = KeyIntervals.union(intervals, other);
            } else {
                add(intervals, interval(random, key), list);
            }
            for (ByteString each : KEYS) {
                assertThat(intervals.contains(each)).isEqualTo(list.contains(each));
            }
            TreeSet<byte[]> some = new TreeSet<>(Arrays::compareUnsigned);
            for (int i = random.nextInt(6); i > 0; i--) {
                some.add(any(random).toByteArray());
            }
            assertThat(intervals.containsAny(some))
                    .isEqualTo(some.stream().map(ByteString::copyFrom).anyMatch(list::contains));
        }
    }

    /** What is said to be new is in the interval and was not there; for another set everything is new. */
    private static void add(KeyIntervals target, KeyInterval interval, TreeSet<ByteString> list) {
        List<ByteString> known = KEYS.stream().filter(target::contains).toList();
        List<KeyInterval> parts = target.add(interval);
        for (ByteString key : KEYS) {
            long holding = parts.stream().filter(part -> part.contains(key)).count();
            assertThat(holding).isEqualTo(interval.contains(key) && !known.contains(key) ? 1 : 0);
            if (interval.contains(key)) {
                list.add(key);
            }
        }
    }

    private static KeyInterval interval(Random random, ByteString key) {
        return KeyInterval.of(
                key,
                switch (random.nextInt(4)) {
                    case 0 -> ByteString.EMPTY;
                    case 1 -> BEHIND;
                    default -> any(random);
                });
    }

    private static ByteString any(Random random) {
        return KEYS.get(random.nextInt(KEYS.size()));
    }
}
