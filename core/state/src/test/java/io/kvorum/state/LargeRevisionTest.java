package io.kvorum.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.kvorumpb.StateFingerprint;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.command.Operations;
import io.kvorum.state.deferred.DeferringStorage;
import io.kvorum.state.mvcc.HeapStorage;
import io.kvorum.state.mvcc.StoreFixture;
import io.kvorum.state.mvcc.key.RevisionChanges;
import io.kvorum.state.mvcc.row.SpilledRows;
import io.kvorum.state.part.Outcome;
import io.kvorum.state.schema.EngineRows;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A revision that is too large for one batch is still atomic. */
@Tag("slow")
final class LargeRevisionTest {
    private static final int KEYS = 25_000;

    private final HeapStorage rows = new HeapStorage();
    private final List<Integer> batchSizes = new ArrayList<>();
    private Runnable afterBatch = () -> {};
    private final DeferringStorage storage = new DeferringStorage(
            new StorageDecorator(rows) {
                @Override
                public void apply(WriteBatch batch) {
                    backend.apply(batch);
                    batchSizes.add(batch.size());
                    afterBatch.run();
                }
            },
            1 << 20);
    private final ReplicatedState state = ReplicatedState.open(storage);

    @BeforeEach
    void fill() {
        Entries.fill(state, KEYS, LargeRevisionTest::key, true);
        batchSizes.clear();
    }

    private static String key(int number) {
        return "key/" + (100_000 + number);
    }

    private static RevisionChanges deleteAll(ReplicatedState state) {
        return Entries.apply(state, Operations.DELETE_RANGE, Entries.DELETE_ALL)
                .changes()
                .get(0);
    }

    private static HeapStorage copyOf(HeapStorage original) {
        HeapStorage copy = new HeapStorage();
        ReplicatedState.keyspaces().forEach(keyspace -> copy.rows(keyspace).putAll(original.rows(keyspace)));
        return copy;
    }

    private static void assertSameRows(HeapStorage actual, HeapStorage expected) {
        EngineRows.keyspaces()
                .forEach(keyspace -> assertThat(actual.rows(keyspace).equals(expected.rows(keyspace)))
                        .as(keyspace.name())
                        .isTrue());
    }

    @Test
    void aDeletionIsWrittenInBoundedBatchesAndPublishedAtTheEnd() {
        long before = state.keys().publishedRevision();
        afterBatch = () -> assertThat(state.keys().publishedRevision()).isEqualTo(before);

        RevisionChanges deletion = deleteAll(state);

        assertThat(batchSizes).hasSize(3).allMatch(size -> size < 11_000);
        assertThat(SpilledRows.areIn(rows)).isFalse();
        assertThat(deletion.revision()).isEqualTo(before + 1);
        assertThat(deletion.large()).isTrue();
        assertThat(deletion.changes().stream()
                        .map(change -> change.key().toStringUtf8())
                        .toList())
                .isEqualTo(IntStream.range(0, KEYS)
                        .mapToObj(LargeRevisionTest::key)
                        .toList());
        assertThat(StoreFixture.changesSince(state.keys(), before))
                .extracting(revision -> revision.changes().size())
                .containsExactly(KEYS % 128, KEYS);
    }

    @Test
    void aRevocationIsWrittenInBoundedBatches() {
        Entries.apply(
                state,
                Operations.LEASE_REVOKE,
                LeaseRevokeRequest.newBuilder().setID(Entries.LEASE).build());

        assertThat(batchSizes).hasSize(3).allMatch(size -> size < 11_000);
        assertThat(state.leases().heapBytes()).isZero();
    }

    @Test
    void aCrashAfterAnyBatchLeavesNothingOfTheRevisionAndItsReplayEverything() {
        HeapStorage before = copyOf(rows);
        StateFingerprint fingerprintBefore = state.fingerprint();
        List<HeapStorage> crashes = new ArrayList<>();
        afterBatch = () -> crashes.add(copyOf(rows));
        deleteAll(state);

        assertThat(crashes.subList(0, crashes.size() - 1)).isNotEmpty().allSatisfy(crashed -> {
            ReplicatedState restarted = ReplicatedState.open(crashed);
            assertSameRows(crashed, before);
            assertThat(restarted.fingerprint()).isEqualTo(fingerprintBefore);
            deleteAll(restarted);
            assertSameRows(crashed, rows);
            assertThat(restarted.fingerprint()).isEqualTo(state.fingerprint());
        });
    }

    @Test
    void aCrashDuringTheRecoveryIsRecoveredToo() {
        HeapStorage before = copyOf(rows);
        List<HeapStorage> crashes = new ArrayList<>();
        afterBatch = () -> crashes.add(copyOf(rows));
        deleteAll(state);
        HeapStorage crashed = crashes.get(1);
        List<HeapStorage> laterCrashes = new ArrayList<>();

        ReplicatedState.open(new StorageDecorator(crashed) {
            @Override
            public void apply(WriteBatch batch) {
                backend.apply(batch);
                laterCrashes.add(copyOf(crashed));
            }
        });

        assertThat(laterCrashes).hasSizeGreaterThan(2).allSatisfy(again -> {
            ReplicatedState.open(again);
            assertSameRows(again, before);
        });
    }

    @Test
    void revisionsAheadOfTheLogAreNotHeldInMemoryAndDoNotSurviveACrash() {
        HeapStorage before = copyOf(rows);
        long durable = state.applied().index();
        storage.onLogDurable(durable);
        storage.beginEntries(durable + 1);
        deleteAll(state);
        assertThat(storage.bytes()).isLessThan(RevisionChanges.BYTES_MAX / 2);
        HeapStorage afterFirst = copyOf(rows);
        storage.beginEntries(durable + 1_000);
        Entries.fill(state, KEYS, LargeRevisionTest::key, false);
        long second = deleteAll(state).revision();
        HeapStorage afterSecond = copyOf(rows);
        storage.onLogDurable(durable + 1);
        HeapStorage firstIsDurable = copyOf(rows);

        for (HeapStorage crashed : List.of(afterFirst, afterSecond)) {
            ReplicatedState.open(crashed);
            assertSameRows(crashed, before);
        }
        deleteAll(ReplicatedState.open(before));
        ReplicatedState.open(firstIsDurable);
        assertSameRows(firstIsDurable, before);
        storage.onLogDurable(durable + 1_000);
        assertThat(ReplicatedState.open(rows).keys().publishedRevision()).isEqualTo(second);
    }

    @Test
    void aTransactionReadsWhatItWroteBeforeTheDeletion() {
        ByteString other = ByteString.copyFromUtf8("other");
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(other).setValue(other);
        txn.addSuccessBuilder()
                .getRequestDeleteRangeBuilder()
                .setKey(ByteString.copyFromUtf8("key/"))
                .setRangeEnd(ByteString.copyFromUtf8("key0"))
                .setPrevKv(true);
        txn.addSuccessBuilder().getRequestRangeBuilder().setKey(other);

        Outcome<?> outcome = Entries.apply(state, Operations.TXN, txn.build())
                .results()
                .get(0)
                .outcome();

        TxnResponse response = ((TxnAnswer) ((Outcome.Answered<?>) outcome).answer()).toMessage();
        assertThat(response.getResponses(1).getResponseDeleteRange().getPrevKvsCount())
                .isEqualTo(KEYS);
        assertThat(response.getResponses(2).getResponseRange().getKvs(0).getValue())
                .isEqualTo(other);
    }

    @Test
    void theChangesCanBeReadUntilACompactionHasRemovedThem() {
        RevisionChanges deletion = deleteAll(state);
        Entries.fill(state, 1, LargeRevisionTest::key, false);
        Entries.apply(
                state,
                Operations.COMPACT,
                CompactionRequest.newBuilder()
                        .setRevision(deletion.revision() + 1)
                        .build());
        assertThat(deletion.changes().get(KEYS - 1).key().toStringUtf8()).isEqualTo(key(KEYS - 1));

        while (state.keys().isCompactionPending()) {
            WriteBatch batch = new WriteBatch();
            state.keys().compactStep(batch, KEYS);
            storage.apply(batch);
        }

        assertThatThrownBy(() -> deletion.changes().get(0)).hasMessageContaining("compacted");
    }
}
