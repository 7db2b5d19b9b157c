package io.kvorum.state.txn;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Header;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest.SortOrder;
import io.kvorum.api.etcdserverpb.RangeRequest.SortTarget;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.state.mvcc.ReadView;
import io.kvorum.state.mvcc.StoreFixture;
import io.kvorum.state.mvcc.row.RowMeter;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How many rows sorting, filtering and comparing read from the storage and keep in memory. Key number n is created in revision n + 2. */
class RangeCostTest {
    private static final int KEYS = 5_000;
    private static final long FILLED = KEYS + 1;

    private final StoreFixture fixture = new StoreFixture(0);
    private final PeakMeter meter = new PeakMeter();

    @BeforeEach
    void fill() {
        fixture.store().useLeaseFilter((key, revision) -> false);
        for (int i = 0; i < KEYS; i++) {
            fixture.put(key(i), key(KEYS - i));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CREATE", "MOD", "VERSION"})
    void r25_aSortReadsAndKeepsOnlyTheRowsOfTheResponse(SortTarget target) {
        changeAllKeys();
        for (long revision : List.of(0L, FILLED)) {
            for (SortOrder order : List.of(SortOrder.NONE, SortOrder.ASCEND, SortOrder.DESCEND)) {
                RangeRequest.Builder request = all().setRevision(revision)
                        .setSortTarget(target)
                        .setSortOrder(order)
                        .setLimit(3);

                assertThat(readingRows(3, request).getKvsCount()).isEqualTo(3);
                assertThat(readingRows(0, request.setKeysOnly(true)).getKvsCount())
                        .isEqualTo(3);
            }
        }
        assertThat(meter.selectedBytes).isZero();
    }

    @Test
    void r32_aFilterReadsOnlyTheRowsOfTheResponse() {
        changeAllKeys();
        RangeRequest.Builder before = all().setRevision(FILLED);

        assertThat(readingRows(2, before.clone().setMinCreateRevision(100).setMaxCreateRevision(101))
                        .getMore())
                .isFalse();
        assertThat(readingRows(5, before.clone().setMinModRevision(100).setLimit(5))
                        .getMore())
                .isTrue();
    }

    @Test
    void aKeyThatWasDeletedSinceIsReadOnlyIfItsCreationWasCompacted() {
        fixture.compactFully(11);
        for (int i = 0; i < KEYS; i++) {
            fixture.delete(key(i));
        }

        RangeResponse last = readingRows(
                10 + 1,
                all().setRevision(FILLED)
                        .setSortTarget(SortTarget.CREATE)
                        .setSortOrder(SortOrder.DESCEND)
                        .setLimit(1));

        assertThat(last.getKvs(0).getCreateRevision()).isEqualTo(FILLED);
    }

    @Test
    void r27_aSortByValueKeepsOnlyABatchAndTheBestRows() {
        RangeResponse first = readingRows(
                KEYS,
                all().setSortTarget(SortTarget.VALUE)
                        .setSortOrder(SortOrder.ASCEND)
                        .setLimit(1));

        assertThat(first.getKvs(0).getKey().toStringUtf8()).isEqualTo(key(KEYS - 1));
        assertThat(meter.peakRows).isLessThan(300);
    }

    @Test
    void comparisonsReadNoRowsWhileTheirKeysChange() {
        ReadView view = fixture.store().view();
        changeAllKeys();
        Compare unchanged = Compare.newBuilder()
                .setKey(ByteString.copyFromUtf8(key(0)))
                .setTarget(Compare.CompareTarget.VERSION)
                .setVersion(1)
                .build();
        Compare allUnchanged =
                unchanged.toBuilder().setRangeEnd(all().getRangeEnd()).build();
        long before = fixture.storage().rowsRead();

        assertThat(Guards.holding(view, List.of(unchanged, allUnchanged))).isEqualTo(2);
        assertThat(fixture.storage().rowsRead()).isEqualTo(before);
    }

    @Test
    void aKeysOnlyStreamAtAnOldRevisionReadsNoRows() {
        changeAllKeys();
        RangeRequest request = all().setRevision(FILLED)
                .setSortTarget(SortTarget.CREATE)
                .setKeysOnly(true)
                .build();
        long before = fixture.storage().rowsRead();

        RangeStream stream = new RangeStream(fixture.store(), request, Header.EMPTY, 10_000);
        int keys = 0;
        while (!stream.isFinished()) {
            keys += stream.next().toMessage().getKvsCount();
        }

        assertThat(keys).isEqualTo(KEYS);
        assertThat(fixture.storage().rowsRead()).isEqualTo(before);
    }

    /** Updates, deletes or recreates each key. */
    private void changeAllKeys() {
        for (int i = 0; i < KEYS; i++) {
            if (i % 3 != 0) {
                fixture.delete(key(i));
            }
            if (i % 3 != 1) {
                fixture.put(key(i), "changed");
            }
        }
    }

    private RangeResponse readingRows(long expected, RangeRequest.Builder request) {
        long before = fixture.storage().rowsRead();
        RangeResponse response = new RangeQuery(fixture.store())
                .range(request.build(), Header.EMPTY, meter)
                .toMessage();
        assertThat(fixture.storage().rowsRead() - before)
                .as("rows read for %s", request)
                .isEqualTo(expected);
        return response;
    }

    private static RangeRequest.Builder all() {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).setRangeEnd(ByteString.copyFromUtf8("l"));
    }

    private static String key(int number) {
        return String.format(Locale.ROOT, "k%05d", number);
    }

    private static final class PeakMeter implements RowMeter {
        private long rows;
        private long peakRows;
        private long selectedBytes;

        @Override
        public void expect(int more) {}

        @Override
        public void add(int bytes) {
            peakRows = Math.max(peakRows, ++rows);
        }

        @Override
        public void release(int bytes) {
            rows--;
        }

        @Override
        public void select(long bytes) {
            selectedBytes = Math.max(selectedBytes, bytes);
        }
    }
}
