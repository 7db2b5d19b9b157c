package io.kvorum.state.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Header;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.Compare.CompareTarget;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.state.mvcc.StoreFixture;
import io.kvorum.state.mvcc.row.RowMeter;
import io.kvorum.state.part.Outcome;
import io.kvorum.state.schema.EngineRows;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a transaction saw is read when it is over, by who wants to know. */
class UnreadAnswerTest {
    private static final int KEYS = 100;
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private final StoreFixture fixture = new StoreFixture(0);
    private final TxnExecutor transactions = new TxnExecutor(fixture.store(), new HeldLeases(Set.of()));

    UnreadAnswerTest() {
        for (int i = 0; i < KEYS; i++) {
            fixture.put("k" + i, "old");
        }
    }

    @Test
    void r71_eachReadSeesTheWritesBeforeItAndNoneOfThoseAfterIt() {
        UnreadAnswer<TxnAnswer> answer = writeBetweenReads();
        assertThat(answer.fromCache()).isNull();
        Outcome.Held<TxnAnswer> held = answer.hold();
        fixture.publish();
        fixture.put("k7", "later");

        assertWhatWasSeen(held.read(RowMeter.NONE).toMessage());
        held.close();
    }

    @Test
    void compactionWaitsForTheReader() {
        Outcome.Held<TxnAnswer> held = writeBetweenReads().hold();
        fixture.publish();
        int rows = fixture.storage().rows(EngineRows.KEYS).size();
        fixture.put("k7", "later");
        fixture.compact(fixture.store().currentRevision());

        assertThat(fixture.compactStep(1000)).isTrue();
        assertThat(fixture.storage().rows(EngineRows.KEYS)).hasSize(rows + 1);
        assertWhatWasSeen(held.read(RowMeter.NONE).toMessage());

        held.close();
        assertThat(fixture.compactStep(1000)).isFalse();
        assertThat(fixture.storage().rows(EngineRows.KEYS)).hasSizeLessThan(rows);
    }

    @Test
    void aReaderWhoseRowsASnapshotReplacedHearsThatItsRequestTimedOut() {
        Outcome.Held<TxnAnswer> held = writeBetweenReads().hold();
        fixture.publish();
        fixture.store().beginReplacement();
        fixture.store().endReplacement();

        assertThatThrownBy(() -> held.read(RowMeter.NONE)).hasMessage(ErrorCode.TIMEOUT.text());
    }

    @Test
    void whoOnlyAppliesReadsNothing() {
        double selections = fixture.metrics().value("kvorum_mvcc_searches_total");
        TxnRequest.Builder request = TxnRequest.newBuilder().addSuccess(put("new"));
        for (int i = 0; i < 100; i++) {
            request.addSuccess(all());
        }
        assertThat(transactions.txn(request.build(), Header.EMPTY).changes()).isNotNull();

        assertThat(fixture.metrics().value("kvorum_mvcc_searches_total")).isEqualTo(selections);
    }

    @Test
    void r83_anUnknownLeaseIsToldBeforeAMissingKey() {
        PutRequest both = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("missing"))
                .setIgnoreValue(true)
                .setLease(4711)
                .build();
        TxnRequest request = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(both))
                .build();

        assertThat(transactions.put(both, Header.EMPTY).failure()).hasMessage(ErrorCode.LEASE_NOT_FOUND.text());
        assertThat(transactions.txn(request, Header.EMPTY).failure()).hasMessage(ErrorCode.LEASE_NOT_FOUND.text());
    }

    @Test
    void r76_aGuardOfAnIntervalLooksAtEveryKey() {
        Compare old = Compare.newBuilder()
                .setKey(ALL)
                .setRangeEnd(ALL)
                .setTarget(CompareTarget.VALUE)
                .setValue(ByteString.copyFromUtf8("old"))
                .build();
        TxnRequest guarded =
                TxnRequest.newBuilder().addCompare(old).addSuccess(put("k99")).build();

        assertThat(transactions.txn(guarded, Header.EMPTY).changes()).isNotNull();
        assertThat(transactions.txn(guarded, Header.EMPTY).changes()).isNull();
    }

    private UnreadAnswer<TxnAnswer> writeBetweenReads() {
        TxnRequest request = TxnRequest.newBuilder()
                .addSuccess(all())
                .addSuccess(put("k7"))
                .addSuccess(all())
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("k8"))
                                .setRangeEnd(ALL)
                                .setPrevKv(true)))
                .addSuccess(all())
                .build();
        return transactions.txn(request, Header.EMPTY).answer();
    }

    private static void assertWhatWasSeen(TxnResponse answer) {
        assertThat(answer.getResponses(0).getResponseRange().getKvsList())
                .hasSize(KEYS)
                .allMatch(pair -> pair.getValue().toStringUtf8().equals("old"));
        assertThat(answer.getResponses(2).getResponseRange().getKvsList())
                .hasSize(KEYS)
                .filteredOn(pair -> pair.getValue().toStringUtf8().equals("new"))
                .singleElement()
                .matches(pair -> pair.getKey().toStringUtf8().equals("k7"));
        // k8, k9 and what begins with them
        assertThat(answer.getResponses(3).getResponseDeleteRange().getDeleted()).isEqualTo(22);
        assertThat(answer.getResponses(3).getResponseDeleteRange().getPrevKvsList())
                .hasSize(22);
        assertThat(answer.getResponses(4).getResponseRange().getCount()).isEqualTo(KEYS - 22);
    }

    private static RequestOp all() {
        return RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL))
                .build();
    }

    private static RequestOp put(String key) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8("new")))
                .build();
    }
}
