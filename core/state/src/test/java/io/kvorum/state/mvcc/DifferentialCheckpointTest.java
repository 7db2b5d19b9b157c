package io.kvorum.state.mvcc;

import static io.kvorum.state.mvcc.CheckpointFixture.contentOf;
import static io.kvorum.state.mvcc.CheckpointFixture.replace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.spi.Bytes;
import io.kvorum.state.schema.EngineRows;
import java.io.IOException;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store with a full checkpoint of some twenty branches, of which few change. */
@Tag("slow")
class DifferentialCheckpointTest {
    private static final int KEYS = 80_000;

    private final StoreFixture fixture = new StoreFixture(0);
    private final CheckpointFixture steps = new CheckpointFixture(fixture);
    private final CheckpointFile full = fixture.checkpoint().full();
    private final CheckpointFile differential = fixture.checkpoint().differential();

    @BeforeEach
    void fill() throws IOException {
        WriteTransaction transaction = fixture.store().begin();
        for (int number = 0; number < KEYS; number++) {
            transaction.put(ByteString.copyFromUtf8(key(number)), ByteString.EMPTY, 0);
        }
        transaction.end();
        fixture.publish();
        steps.save();
    }

    @Test
    void itCostsWhatHasChangedAndSparesAStartThoseRows() throws IOException {
        byte[] before = contentOf(full);
        fixture.put("new", "1");
        putMuch(KEYS - 1);
        steps.save();

        assertThat(contentOf(full)).isEqualTo(before);
        assertThat(differential.size()).isPositive().isLessThan(full.size() / 15);
        NavigableMap<Bytes, Bytes> rows = fixture.storage().rows(EngineRows.KEYS);
        rows.remove(rows.lowerKey(rows.lastKey())); // A start that read this row would miss "new".
        fixture.restart();
        assertThat(fixture.store().index().live()).isEqualTo(KEYS + 1);
    }

    @Test
    void itKeepsTheChangesOfTheOneBeforeAcrossAStart() throws IOException {
        putMuch(0);
        steps.save();
        fixture.restart();
        putMuch(KEYS / 2);
        steps.save();

        assertThat(usesDifferential()).isTrue();
    }

    @Test
    void itHasTheRowsThatAStartHasAdded() throws IOException {
        fixture.put(key(0), "2");
        fixture.restart();
        putMuch(KEYS / 2);
        steps.save();

        assertThat(usesDifferential()).isTrue();
    }

    @Test
    void itLacksWhatACompactionRemovedThatAStartHasRepeated() throws IOException {
        fixture.put(key(0), "2");
        do {
            putMuch(KEYS / 2);
            steps.save();
        } while (differential.size() > 0);
        fixture.compactFully(fixture.store().currentRevision());
        fixture.restart();
        steps.save();

        assertThat(usesDifferential()).isTrue();
    }

    @Test
    void itFollowsACompactionThatTheFullOneIsTooOldFor() throws IOException {
        fixture.delete(key(7));
        fixture.compactFully(fixture.put(key(8), "2").revision());
        steps.save();

        assertThat(usesDifferential()).isTrue();

        differential.delete();
        assertThat(steps.startsLikeFromAllRows()).isFalse();
    }

    @Test
    void writesAllOverTheIndexWaitForAFullOne() throws IOException {
        for (int number = 0; number < KEYS; number += 1000) {
            fixture.put(key(number), "x".repeat(1000));
            assertThat(fixture.store().beginCheckpoint(1)).isEmpty();
        }
        fixture.put(key(0), "x".repeat((int) full.size()));
        steps.save();

        assertThat(differential.size()).isZero();
        assertThat(steps.startsLikeFromAllRows()).isTrue();
    }

    @Test
    void aFullOneFollowsWhenTheyHaveCostHalfAsMuch() throws IOException {
        long spent = 0;
        do {
            putMuch(0);
            steps.save();
            spent += differential.size();
        } while (differential.size() > 0 && spent < full.size());

        assertThat(spent).isBetween(full.size() / 3, full.size() / 2);
    }

    @Test
    void aDamagedOneLeavesTheFullOneInUse() throws IOException {
        putMuch(0);
        steps.save();
        byte[] damaged = contentOf(differential);
        damaged[damaged.length / 2] ^= 1;
        replace(differential, damaged);

        assertThat(usesDifferential()).isFalse();
    }

    @Test
    void oneThatOutlivedItsFullOneIsNotUsed() throws IOException {
        putMuch(0);
        steps.save();
        byte[] stale = contentOf(differential);
        steps.delete(KEYS, DifferentialCheckpointTest::key);
        steps.save();
        assertThat(differential.size()).isZero();
        replace(differential, stale);

        assertThat(usesDifferential()).isFalse();
    }

    @Test
    void oneThatIsAheadOfTheStorageIsNotUsed() throws IOException {
        putMuch(0);
        steps.save();
        fixture.storage().rows(EngineRows.KEYS).pollLastEntry();

        assertThat(usesDifferential()).isFalse();
    }

    @Test
    void noneBuildsOnAFullOneThatWasNeverCommitted() throws IOException {
        steps.delete(KEYS, DifferentialCheckpointTest::key);
        IndexCheckpoint failed = steps.begin();
        steps.write(failed);
        failed.seal(fixture.storage());
        failed.end();
        fixture.put(key(0), "x".repeat(10 * (int) full.size()));
        steps.save();

        assertThat(usesDifferential()).isFalse();
    }

    @Test
    void aFullOneThatWasRemovedIsWrittenAgain() throws IOException {
        long size = full.size();
        full.delete();
        putMuch(0);
        IndexCheckpoint useless = steps.begin();
        assertThatThrownBy(() -> steps.write(useless)).hasMessageContaining("the full checkpoint was removed");
        useless.seal(fixture.storage());
        useless.end();
        fixture.put(key(0), "x".repeat((int) size));
        steps.save();

        assertThat(usesDifferential()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void writesCompactionsAndStartsInAnyOrderGiveTheIndexOfAllRows(long seed) throws Exception {
        Random random = new Random(seed);
        int differentials = 0;
        for (int round = 0; round < 24; round++) {
            int first = random.nextInt(KEYS);
            if (random.nextInt(5) == 0) {
                // Empties whole branches, so that leaves come to lie beside branches.
                steps.delete(random.nextInt(9000), number -> key(first + number));
            }
            Optional<IndexCheckpoint> due = Optional.empty();
            while (due.isEmpty()) {
                change(random, first);
                due = fixture.store().beginCheckpoint(1);
            }
            long complete = fixture.store().currentRevision();
            saveBesideWrites(due.get(), random);
            differentials += differential.size() > 0 ? 1 : 0;
            if (random.nextBoolean()) {
                fixture.compactFully(complete);
            }
            if (round % 6 == 5) {
                assertThat(steps.startsLikeFromAllRows()).isTrue();
            }
            if (random.nextInt(3) == 0) {
                fixture.restart();
            }
        }
        assertThat(differentials).isBetween(6, 22);
    }

    private void saveBesideWrites(IndexCheckpoint checkpoint, Random random) throws Exception {
        FutureTask<Boolean> writing = new FutureTask<>(() -> {
            steps.write(checkpoint);
            return true;
        });
        new Thread(writing).start();
        change(random, random.nextInt(KEYS));
        writing.get(1, TimeUnit.MINUTES);
        steps.commit(checkpoint);
    }

    /** Changes keys behind the one with this number, and adds new ones between them. */
    private void change(Random random, int first) {
        steps.change(random, 100, 400, number -> key(first + number / 2) + (number % 2 == 0 ? "" : "/new"));
    }

    /** Enough to make a differential checkpoint due, but no full one. */
    private void putMuch(int number) throws IOException {
        fixture.put(key(number), "x".repeat((int) full.size() / 4 + 50_000));
    }

    private boolean usesDifferential() throws IOException {
        assertThat(steps.startsLikeFromAllRows()).isTrue();
        return differential.size() > 0;
    }

    private static String key(int number) {
        return "key/" + (1_000_000 + number);
    }
}
