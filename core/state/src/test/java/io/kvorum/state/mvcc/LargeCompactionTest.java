package io.kvorum.state.mvcc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.mvcc.index.IndexEntry;
import io.kvorum.state.mvcc.index.KeyIndex;
import io.kvorum.state.mvcc.row.RevisionBytes;
import io.kvorum.state.schema.EngineRows;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

/** A compaction with more obsolete rows than it can sort at once. */
final class LargeCompactionTest {
    private static final int KEYS = 200_000;
    private static final int VERSIONS = 4;

    /** Sparse revisions take the most space in the sort buffer, so few rows fill it. */
    private static final int REVISION_GAP = 4_096;

    @Test
    void deletesEachObsoleteRowOnceAndTheVersionsOfAKeyOldestFirst() {
        KeyIndex index = new KeyIndex();
        IndexEntry before = new IndexEntry();
        for (int write = 0; write < KEYS * VERSIONS; write++) {
            index.put(("key" + write % KEYS).getBytes(UTF_8), (write + 1L) * REVISION_GAP, 0, before);
        }
        long revision = (long) KEYS * VERSIONS * REVISION_GAP;
        Compaction compaction = new Compaction(index);
        compaction.schedule(revision, 0);

        BitSet deleted = new BitSet();
        int previous = -1;
        int sortedRuns = 1;
        while (compaction.isPending()) {
            WriteBatch batch = new WriteBatch();
            int rows = compaction.step(batch, revision, 1_000, Long.MAX_VALUE);
            for (int i = 0; i < rows; i++) {
                assertThat(batch.keyspace(i)).isSameAs(EngineRows.KEYS);
                int write = (int) (RevisionBytes.main(batch.key(i)) / REVISION_GAP) - 1;
                assertThat(!deleted.get(write) && (write < KEYS || deleted.get(write - KEYS)))
                        .as("write %d is deleted once, and after the previous version of its key", write)
                        .isTrue();
                deleted.set(write);
                sortedRuns += write < previous ? 1 : 0;
                previous = write;
            }
        }

        assertThat(sortedRuns).isEqualTo(2);
        assertThat(deleted.nextClearBit(0)).isEqualTo(KEYS * (VERSIONS - 1)).isEqualTo(deleted.length());
    }

    @Test
    void theBufferFollowsTheHeap() {
        long heap = 32 << 20;
        KeyIndex index = new KeyIndex();
        IndexEntry before = new IndexEntry();
        for (int key = 0; key < KEYS; key++) {
            index.put(("key" + key).getBytes(UTF_8), 2, key, before);
            index.delete(("key" + key).getBytes(UTF_8), 3, key, before);
        }
        Compaction compaction = new Compaction(index);
        compaction.schedule(3, 0);

        int deleted = 0;
        while (compaction.isPending()) {
            deleted += compaction.step(new WriteBatch(), 3, 1_000, heap);
            assertThat(compaction.bufferedBytes()).isLessThan(heap / 24);
        }

        assertThat(deleted).isEqualTo(KEYS);
    }
}
