package io.kvorum.state.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.state.mvcc.key.ChangeQuery;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.key.PastChange;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
final class ChangeCursorTest {
    private static final int KEYS = 20_000;

    private final StoreFixture fixture = new StoreFixture(0);
    private final List<PastChange> written = new ArrayList<>();

    static LongStream seeds() {
        return LongStream.range(0, 6).map(offset -> Long.getLong("kvorum.changes.seed", 1) + offset);
    }

    /** The sizes are such that some queries are answered by the index, some by a scan, and some by both in turn. */
    @ParameterizedTest
    @MethodSource("seeds")
    void r176_aQueryFindsExactlyItsChangesInOrder(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int phase = 0; phase < 12; phase++) {
            int first = random.nextInt(KEYS);
            int count = 1 + random.nextInt(1 << random.nextInt(15));
            switch (random.nextInt(4)) {
                case 0 -> write(first, count, true);
                case 1 -> write(first, count, false);
                default -> {
                    for (int i = random.nextInt(5_000); i > 0; i--) {
                        write(first + random.nextInt(count), 1 + random.nextInt(2), random.nextInt(5) == 0);
                    }
                }
            }
            if (random.nextInt(8) == 0) {
                fixture.compactFully(Math.max(fixture.store().compactRevision() + 1, last() / 2));
                fixture.restart();
            }
        }

        for (int i = 0; i < 60; i++) {
            int first = random.nextInt(KEYS >> random.nextInt(3));
            ByteString end = i % 8 == 0 ? ByteString.EMPTY : key(first + (1 << random.nextInt(16)));
            long from = random.nextLong(Math.max(1, fixture.store().compactRevision()), last() + 1);
            ChangeQuery query = new ChangeQuery(
                    KeyInterval.of(key(first), end),
                    random.nextInt(4) > 0,
                    random.nextInt(4) > 0,
                    from,
                    random.nextInt(3),
                    random.nextBoolean() ? last() : random.nextLong(from, last() + 1));
            List<PastChange> expected = expected(query);

            assertThat(read(query).equals(expected)).as("query %d", i).isTrue();
            assertThat(expected.isEmpty() || fixture.store().mayHaveChanges(query))
                    .isTrue();
        }
    }

    @Test
    void aLargeUnchangedRangeReadsFarFewerRowsThanTheHistoryHas() {
        write(1, 200_000, false);
        for (int i = 0; i < 20_000; i++) {
            write(0, 1, false);
        }
        long before = fixture.storage().rowsRead();

        assertThat(read(StoreFixture.allChanges(KeyInterval.of(key(1), key(999_999)), 3, last())))
                .isEmpty();

        assertThat(fixture.storage().rowsRead() - before).isLessThan(400);
    }

    @Test
    void aRevisionThatIsWrittenMeanwhileIsNeitherMissedNorRepeated() {
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 30_000; i++) {
                write(0, 1, i % 3 == 2);
            }
        });
        long next = 2;
        for (boolean more = true; more; ) {
            more = !writer.isDone();
            for (PastChange change : read(StoreFixture.allChanges(KeyInterval.single(key(0)), next, last()))) {
                assertThat(change.revision()).isEqualTo(next++);
            }
        }
        writer.join();

        assertThat(next).isEqualTo(30_002);
    }

    @Test
    void r102_theRetainedHistoryEndsWhenTheRemovalBegins() {
        for (int i = 0; i < 1_000; i++) {
            write(0, 1, false);
        }
        ChangeQuery all = StoreFixture.allChanges(KeyInterval.single(key(0)), 2, last());
        fixture.compact(last());
        assertCompacted(fixture.store().changes(all));
        Iterator<PastChange> retained = fixture.store().retained().changes(all);
        assertThat(retained.next().revision()).isEqualTo(2);

        fixture.compactStep(10);

        assertCompacted(retained);
        assertThat(fixture.store()
                        .retained()
                        .mayHaveChanges(StoreFixture.allChanges(KeyInterval.single(key(1)), 2, last())))
                .as("the index has forgotten deleted keys")
                .isTrue();
    }

    private static void assertCompacted(Iterator<PastChange> changes) {
        assertThatThrownBy(() -> changes.forEachRemaining(change -> {}))
                .isInstanceOfSatisfying(
                        KvorumException.class,
                        failure -> assertThat(failure.is(ErrorCode.COMPACTED)).isTrue());
    }

    private long last() {
        return fixture.store().publishedRevision();
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8(String.format(Locale.ROOT, "%06d", number));
    }

    private void write(int first, int count, boolean deletes) {
        WriteTransaction transaction = fixture.store().begin();
        for (int i = first; i < first + count; i++) {
            if (deletes) {
                transaction.delete(key(i));
            } else {
                transaction.put(key(i), ByteString.EMPTY, 0);
            }
        }
        RevisionChanges revision = transaction.end();
        fixture.publish();
        for (int sub = 0; revision != null && sub < revision.changes().size(); sub++) {
            written.add(
                    new PastChange(revision.revision(), sub, revision.changes().get(sub)));
        }
    }

    private List<PastChange> read(ChangeQuery query) {
        List<PastChange> changes = new ArrayList<>();
        fixture.store().changes(query).forEachRemaining(changes::add);
        return changes;
    }

    private List<PastChange> expected(ChangeQuery query) {
        return written.stream()
                .filter(past -> past.revision() > query.firstRevision()
                        || (past.revision() == query.firstRevision() && past.sub() >= query.firstSub()))
                .filter(past -> past.revision() <= query.lastRevision())
                .filter(past -> query.keys().contains(past.change().key()))
                .filter(past -> past.change().isDeletion() ? query.deletions() : query.puts())
                .toList();
    }
}
