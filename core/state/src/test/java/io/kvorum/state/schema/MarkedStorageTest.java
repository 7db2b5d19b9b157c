package io.kvorum.state.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.mvcc.HeapStorage;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A storage says what it holds, so that no release opens half of it. */
final class MarkedStorageTest {
    private static final Bytes MARK = Bytes.utf8("dataVersion");
    private static final RowKind OLD = new RowKind(1, "old", EngineRows.FACTS, Bytes.utf8("old"), 1);
    private static final RowKind NEW = new RowKind(2, "new", EngineRows.FACTS, Bytes.utf8("new"), 7);
    private static final RowKind ELSEWHERE = new RowKind(3, "elsewhere", EngineRows.LEASES, Bytes.EMPTY, 8);
    private static final List<RowKind> KINDS = List.of(OLD, NEW, ELSEWHERE);

    private final HeapStorage storage = new HeapStorage();

    private static int held(StorageBackend storage) {
        return storage.get(MarkedStorage.KEYSPACE, MARK).toByteBuffer().getInt();
    }

    private static WriteBatch row(RowKind kind) {
        return new WriteBatch()
                .put(kind.keyspace(), Bytes.utf8(kind.name() + "56789").slice(0, 8), Bytes.EMPTY);
    }

    @Test
    void theMarkIsThatOfTheNewestRowAndIsWrittenWithIt() {
        MarkedStorage marked = new MarkedStorage(storage, KINDS);
        marked.apply(row(OLD));
        assertThat(held(storage)).isEqualTo(1);
        WriteBatch deletion = new WriteBatch().delete(EngineRows.LEASES, Bytes.utf8("12345678"));
        marked.apply(deletion);
        assertThat(held(storage)).isEqualTo(1);
        WriteBatch first = row(ELSEWHERE);
        marked.apply(first);
        assertThat(held(storage)).isEqualTo(8);
        assertThat(first.size()).as("one batch for both").isEqualTo(2);
        WriteBatch later = row(NEW);
        marked.apply(later);
        assertThat(held(storage)).isEqualTo(8);
        assertThat(later.size()).as("a mark that is true already").isEqualTo(1);
    }

    @Test
    void aReleaseWithoutTheKindRefusesAndOneWithItDoesNot() {
        new MarkedStorage(storage, KINDS).apply(row(OLD));
        assertThatCode(() -> new MarkedStorage(storage, List.of(OLD))).doesNotThrowAnyException();
        new MarkedStorage(storage, KINDS).apply(row(NEW));
        assertThatThrownBy(() -> new MarkedStorage(storage, List.of(OLD)))
                .isInstanceOf(NewerDataException.class)
                .hasMessage("the storage contains rows of data version 7, which this release does not know");
        assertThatCode(() -> new MarkedStorage(storage, KINDS)).doesNotThrowAnyException();
    }

    @Test
    void whatWasWrittenBeforeThereWereMarksCountsAsTheNewestOfThatTime() {
        storage.apply(new WriteBatch().put(EngineRows.FACTS, EngineRows.APPLIED, Bytes.utf8("1")));
        new MarkedStorage(storage, KINDS).apply(row(OLD));
        assertThat(held(storage)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSendersMarkInAnImageIsHiddenAndReplaced(boolean stored) {
        WriteBatch sent = row(NEW).put(MarkedStorage.KEYSPACE, MARK, Bytes.wrap(new byte[] {0, 0, 0, 99}))
                .put(MarkedStorage.KEYSPACE, Bytes.utf8("later"), Bytes.EMPTY);
        MarkedStorage marked = new MarkedStorage(new FixedImageStorage(storage, sent, stored), KINDS);
        List<Bytes> read = new ArrayList<>();

        marked.images()
                .orElseThrow()
                .load(InputStream.nullInputStream(), rows -> {
                    while (rows.next()) {
                        read.add(rows.key());
                    }
                    return new WriteBatch();
                })
                .install();

        assertThat(read).containsExactly(sent.key(0));
        assertThat(held(storage)).isEqualTo(7);
        assertThat(storage.get(MarkedStorage.KEYSPACE, Bytes.utf8("later"))).isNull();
        marked.apply(row(OLD));
        assertThat(held(storage)).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anImageWithUnknownRowsOrOfAnotherEntryIsRejected(boolean stored) {
        WriteBatch sent = new WriteBatch();
        new AppliedRow(5, 1, 0).write(sent);
        ReplicatedState state = ReplicatedState.open(new FixedImageStorage(storage, sent, stored));
        state.loadImage(InputStream.nullInputStream(), 5, Optional.empty()).close();

        assertThatThrownBy(() -> state.loadImage(InputStream.nullInputStream(), 6, Optional.empty()))
                .hasMessageContaining("is at entry 5");
        sent.put(EngineRows.FACTS, Bytes.utf8("of a later release"), Bytes.EMPTY);
        assertThatThrownBy(() -> state.loadImage(InputStream.nullInputStream(), 5, Optional.empty()))
                .hasMessageContaining("unknown kind");
    }
}
