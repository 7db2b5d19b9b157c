package io.kvorum.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StoredRows;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.HeapStorage;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.schema.EngineRows;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OfflineStorageTest {
    private static final int KEYS = 1_000;

    private final HeapStorage source = new HeapStorage();
    private final HeapStorage target = new HeapStorage();
    private final OfflineStorage offline = new OfflineStorage(new StorageDecorator(target) {
        @Override
        public void replaceAll(SortedRows rows) {
            while (rows.next()) {
                target.rows(rows.keyspace()).put(rows.key(), rows.value());
            }
        }
    });

    OfflineStorageTest() {
        Entries.fill(ReplicatedState.open(source), KEYS, i -> "key" + i, true);
    }

    @Test
    void theKeysAreNotReadBack() {
        load();
        ReplicatedState first = offline.openState();
        Entries.apply(
                first,
                Operations.DELETE_RANGE,
                DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key7"))
                        .build());
        Entries.apply(
                first,
                Operations.COMPACT,
                CompactionRequest.newBuilder().setRevision(3).build());
        WriteBatch bump = new WriteBatch();
        MvccStore.writeCompaction(bump, 5_000, -1);
        offline.apply(bump);

        ReplicatedState second = offline.openState();

        assertThat(target.rowsRead()).isLessThan(KEYS / 10);
        assertThat(second.keys().currentRevision()).isEqualTo(5_000);
        assertIsStoredState(second, KEYS - 1);
    }

    /** The member that a tool then starts needs that heap for its own index. */
    @Test
    void theLastStatesIndexIsNotKept() {
        load();
        offline.openLastState();

        offline.openState();

        assertThat(target.rowsRead()).isGreaterThanOrEqualTo(KEYS);
    }

    @Test
    void aDirectChangeOfTheHistoryIsSeen() {
        load();
        offline.openState();

        offline.apply(new WriteBatch()
                .delete(EngineRows.KEYS, target.rows(EngineRows.KEYS).firstKey()));

        assertIsStoredState(offline.openState(), KEYS - 1);
    }

    @Test
    void anUnfinishedRevisionIsNotIndexed() {
        byte[] marker = ByteBuffer.allocate(1 + Long.BYTES)
                .put(EngineRows.UNFINISHED_REVISION)
                .putLong(3)
                .array();
        source.rows(EngineRows.CLUSTER).put(Bytes.wrap(marker), Bytes.EMPTY);
        load();

        assertIsStoredState(offline.openState(), 128);
    }

    private void load() {
        try (StoredRows rows = new StoredRows(source, ReplicatedState.keyspaces())) {
            offline.replaceAll(rows);
        }
    }

    private void assertIsStoredState(ReplicatedState state, int keys) {
        ReplicatedState stored = ReplicatedState.open(target);

        assertThat(state.fingerprint()).isEqualTo(stored.fingerprint());
        assertThat(state.keys().hash(0)).isEqualTo(stored.keys().hash(0));
        assertThat(leasedKeys(state)).hasSize(keys).containsExactlyInAnyOrderElementsOf(leasedKeys(stored));
    }

    private static List<ByteString> leasedKeys(ReplicatedState state) {
        return state.leases().unordered().iterator().next().keys();
    }
}
