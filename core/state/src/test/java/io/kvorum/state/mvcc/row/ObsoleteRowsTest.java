package io.kvorum.state.mvcc.row;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ObsoleteRowsTest {
    private final ObsoleteRows rows = new ObsoleteRows();

    @Test
    void rowsAreTakenInTheOrderOfTheStorage() {
        SplittableRandom random = new SplittableRandom(1);
        List<Bytes> added = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            long main = i % 10 == 0 ? random.nextLong(Long.MAX_VALUE) : random.nextLong(20_000);
            int sub = random.nextInt(i % 7 == 0 ? Integer.MAX_VALUE : 3);
            rows.add(main, sub);
            added.add(RevisionBytes.of(main, sub));
        }

        List<Bytes> taken = new ArrayList<>();
        while (!rows.isEmpty()) {
            assertThat(rows.take(100, taken::add)).isEqualTo(100);
        }

        assertThat(taken).isEqualTo(added.stream().sorted().toList());
    }

    @Test
    void sparseRevisionsCountTowardsTheLimit() {
        long added = 0;
        while (!rows.isFull(Long.MAX_VALUE)) {
            rows.add(added++ << 20, 0);
        }
        assertThat(added).isBetween(400_000L, 500_000L);
    }
}
