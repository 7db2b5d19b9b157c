package io.kvorum.utl.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.Keyspace.KeyShape;
import io.kvorum.spi.storage.Keyspace.SizeClass;
import io.kvorum.state.mvcc.row.RevisionBytes;
import io.kvorum.state.schema.EngineRows;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.lifecycle.BeforeTry;

/** Whatever rows are damaged, all others are read, and each damaged one lies in a hole. */
final class RescuedRowsProperties {
    private static final Keyspace NAMES = new Keyspace("names", KeyShape.upTo(64), SizeClass.SMALL);

    private DamagedSnapshot rows = new DamagedSnapshot();
    private List<Bytes> whole = new ArrayList<>();
    private List<Bytes> damaged = new ArrayList<>();

    @BeforeTry
    void begin() {
        rows = new DamagedSnapshot();
        whole = new ArrayList<>();
        damaged = new ArrayList<>();
    }

    @Property(tries = 60)
    void revisions(@ForAll long seed, @ForAll @IntRange(max = 60) int percent, @ForAll @LongRange(min = 1) long first) {
        SplittableRandom random = new SplittableRandom(seed);
        long revision = Math.min(first, Long.MAX_VALUE - 10_000);
        boolean isDamaged = false;
        for (int i = 0; i < 300; i++) {
            int changes = random.nextInt(10) == 0 ? 1 + random.nextInt(5) : 1;
            // Damage takes neighbours, as they lie on one page.
            isDamaged = random.nextInt(8) == 0 ? random.nextInt(100) < percent : isDamaged;
            for (int sub = 0; sub < changes; sub++) {
                put(RevisionBytes.of(revision, sub), isDamaged);
            }
            revision += 1 + random.nextInt(20);
        }
        requireAllButDamaged(EngineRows.KEYS);
    }

    /** Of other keys nobody knows which ones there may be: behind damage, the first bytes are tried. */
    @Property(tries = 40)
    void names(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int begin = random.nextInt(50);
        int end = begin + random.nextInt(50);
        for (int i = 0; i < 100; i++) {
            byte[] key = new byte[] {'u', (byte) i, (byte) random.nextInt(), (byte) random.nextInt()};
            put(Bytes.wrap(key), i >= begin && i < end);
        }
        requireAllButDamaged(NAMES);
    }

    private void put(Bytes key, boolean isDamaged) {
        rows.put(key, isDamaged);
        (isDamaged ? damaged : whole).add(key);
    }

    private void requireAllButDamaged(Keyspace keyspace) {
        List<Bytes> read = new ArrayList<>();
        List<Hole> holes = new ArrayList<>();
        try (RescuedRows rescued = new RescuedRows(rows, List.of(keyspace), holes::add)) {
            while (rescued.next()) {
                assertThat(rescued.value()).isEqualTo(rescued.key());
                read.add(rescued.key());
            }
        }
        assertThat(read).isEqualTo(whole);
        assertThat(damaged)
                .allMatch(key -> holes.stream()
                        .anyMatch(hole -> (hole.after() == null || hole.after().compareTo(key) < 0)
                                && (hole.before() == null || hole.before().compareTo(key) > 0)));
    }
}
