package io.kvorum.state.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.state.mvcc.index.Criteria;
import io.kvorum.state.mvcc.index.Criteria.Bounds;
import io.kvorum.state.mvcc.index.Criteria.Order;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.mvcc.key.KeyInterval;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a list reads from the index and the storage, and what it leaves in the cache. */
class ListCostTest {
    private static final String LARGE = "x".repeat(12_000);
    private static final int KEYS = 20_000;
    private static final int PAGE = 100;

    private final StoreFixture fixture = new StoreFixture(0);

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void r29_pagesAtAPastRevisionAreCountedInLinearTime(int members) {
        long revision = fill(fixture, KEYS, "v");
        SplittableRandom random = new SplittableRandom(1);
        long onePass = select(from(0), revision, 0).leavesSeen();
        long leaves = 0;
        for (int first = 0; first < KEYS; first += members * PAGE) {
            fixture.delete(key(random.nextInt(KEYS)));
            fixture.put(key(random.nextInt(KEYS)) + "-new", "v");

            Selection page = select(from(first), revision, PAGE);

            assertThat(page.count()).isEqualTo(KEYS - first);
            assertThat(page.size()).isEqualTo(PAGE);
            assertThat(page.modRevision(0)).isEqualTo(2 + first);
            leaves += page.leavesSeen();
        }
        assertThat(leaves).isLessThan(8 * onePass);
    }

    @Test
    void r29_aCountIsDerivedOnlyFromAnEarlierPageOfTheSameList() {
        long revision = fill(fixture, 5_000, "v");
        fixture.delete(key(4_999));
        assertThat(select(from(1_000), revision, PAGE).count()).isEqualTo(4_000);

        assertThat(select(from(1_100), revision + 1, PAGE).count()).isEqualTo(3_899);
        assertThat(select(between(1_100, key(4_000)), revision, PAGE).count()).isEqualTo(2_900);
        assertThat(select(between(4_500, key(4_000)), revision, PAGE).count()).isZero();
        assertThat(select(from(500), revision, PAGE).count()).isEqualTo(4_500);

        fixture.compact(revision + 1);
        assertThatThrownBy(() -> select(from(1_100), revision, PAGE)).hasMessage(ErrorCode.COMPACTED.text());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void r31_aKeysOnlyListReadsOnlyTheValuesOfKeysThatChangedBeforeARestart(boolean restart) {
        long revision = fill(fixture, 1_000, "v");
        for (int i = 0; i < 1_000; i += 10) {
            fixture.put(key(i), "w");
        }
        if (restart) {
            fixture.restart();
        }
        fixture.store().useLeaseFilter((key, readAt) -> false);
        long before = fixture.storage().rowsRead();

        ReadView view = fixture.store().view();
        List<ByteString> rows = view.rowsWithoutValue(view.select(from(0), revision, false, Long.MAX_VALUE));

        assertThat(fixture.storage().rowsRead() - before).isEqualTo(restart ? 100 : 0);
        assertThat(rows).hasSize(1_000);
        for (int i = 0; i < rows.size(); i++) {
            assertThat(rows.get(i).toByteArray())
                    .isEqualTo(Rows.encode(ByteString.copyFromUtf8(key(i)), 2 + i, 2 + i, 1, ByteString.EMPTY, 0));
        }
    }

    @Test
    void theHeadOfAQueueIsFoundWithoutLookingAtEachDeletedKey() {
        fill(fixture, KEYS, "v");
        for (int i = 0; i < KEYS - 1; i++) {
            fixture.delete(key(i));
        }
        ReadView view = fixture.store().view();
        Criteria oldest = new Criteria(Order.CREATE_REVISION, false, Bounds.ANY, Bounds.ANY, Long.MAX_VALUE);

        assertThat(List.of(select(from(0), 0, 1), view.first(from(0), 0, 1), view.select(from(0), 0, oldest, 1)))
                .allSatisfy(head -> {
                    assertThat(head.modRevision(0)).isEqualTo(KEYS + 1);
                    assertThat(head.keysSeen()).isLessThan(200);
                });
    }

    @Test
    void r32_changedKeysAreFoundWithoutLookingAtEachKey() {
        long revision = fill(fixture, KEYS, "v");
        fixture.put(key(KEYS / 2), "w");
        Criteria changed = new Criteria(Order.KEY, false, Bounds.of(revision + 1, 0), Bounds.ANY, Long.MAX_VALUE);

        Selection selection = fixture.store().view().select(from(0), 0, changed, Long.MAX_VALUE);

        assertThat(selection.size()).isEqualTo(1);
        assertThat(selection.count()).isEqualTo(KEYS);
        assertThat(selection.keysSeen()).isLessThan(200);
    }

    @Test
    void aListCachesSmallValuesButNotLargeOnes() {
        assertThat(rowsReadBySecondList("v")).isZero();
        assertThat(rowsReadBySecondList(LARGE)).isEqualTo(PAGE);
    }

    @Test
    void thePreviousValueOfAWatchEventIsNotCached() {
        StoreFixture cold = withEmptyCache(LARGE);
        long before = cold.storage().rowsRead();

        for (int i = 0; i < 2; i++) {
            assertThat(Rows.value(cold.store().rowAt(ByteString.copyFromUtf8(key(0)), 2)))
                    .hasSize(LARGE.length());
        }

        assertThat(cold.storage().rowsRead() - before).isEqualTo(2);
    }

    @Test
    void eachRowCountsOnceAsAHitOrAMissOfTheCache() {
        StoreFixture cold = withEmptyCache("v");
        ReadView view = cold.store().view();
        view.rows(view.select(from(0), 0, false, 1));
        view.rows(view.select(from(0), 0, false, 30));

        // The quick path gives up at the first row that is not cached.
        PairSource quick = cold.store().cachedPairs(PAGE);
        Selection fifty = view.select(from(0), 0, false, 50);
        assertThat(quick.rows(fifty)).isNull();
        view.rows(fifty);
        assertThat(quick.rows(fifty)).hasSize(50);

        assertThat(cold.metrics().value("kvorum_cache_misses_total")).isEqualTo(50);
        assertThat(cold.metrics().value("kvorum_cache_hits_total")).isEqualTo(1 + 30 + 50);
        assertThat(cold.metrics().value("kvorum_cache_capacity_bytes")).isEqualTo(8 << 20);
    }

    private static long rowsReadBySecondList(String value) {
        StoreFixture cold = withEmptyCache(value);
        ReadView view = cold.store().view();
        view.rows(view.select(from(0), 0, false, PAGE));
        long before = cold.storage().rowsRead();
        view.rows(view.select(from(0), 0, false, PAGE));
        return cold.storage().rowsRead() - before;
    }

    private static StoreFixture withEmptyCache(String value) {
        StoreFixture cold = new StoreFixture(8 << 20);
        fill(cold, PAGE, value);
        cold.restart();
        return cold;
    }

    private Selection select(KeyInterval interval, long revision, long limit) {
        return fixture.store().view().select(interval, revision, false, limit);
    }

    private static long fill(StoreFixture target, int keys, String value) {
        for (int i = 0; i < keys; i++) {
            target.put(key(i), value);
        }
        return target.store().publishedRevision();
    }

    private static KeyInterval from(int first) {
        return between(first, "l");
    }

    private static KeyInterval between(int first, String end) {
        return KeyInterval.of(ByteString.copyFromUtf8(key(first)), ByteString.copyFromUtf8(end));
    }

    private static String key(int number) {
        return String.format(Locale.ROOT, "k%05d", number);
    }
}
