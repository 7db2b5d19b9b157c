package io.kvorum.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.state.schema.FilteredRows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReadAheadRowsTest {
    /** With the last size, each row fills a batch, so the last batch is empty. */
    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "30000, 100", "3, 2000000"})
    void allRowsArriveInOrder(int count, int valueBytes) {
        try (ReadAheadRows rows = new ReadAheadRows(new NumberedRows(count, valueBytes))) {
            for (int row = 1; row <= count; row++) {
                assertThat(rows.next()).isTrue();
                assertThat(rows.key()).isEqualTo(Bytes.utf8("" + row));
                assertThat(rows.value().length()).isEqualTo(valueBytes);
            }
            assertThat(rows.next()).isFalse();
            assertThat(rows.next()).isFalse();
        }
    }

    @Test
    void theSourcesFailureIsThrownAsItIs() {
        Error failure = new OutOfMemoryError();
        SortedRows failing = FilteredRows.observed(new NumberedRows(1, 0), row -> {
            throw failure;
        });

        try (ReadAheadRows rows = new ReadAheadRows(failing)) {
            assertThatThrownBy(rows::next).isSameAs(failure);
        }
    }

    @Test
    void onlyOneBatchIsReadAheadAndClosingWaitsForIt() {
        NumberedRows source = new NumberedRows(Integer.MAX_VALUE, 2_000_000);

        try (ReadAheadRows rows = new ReadAheadRows(source)) {
            rows.next();
        }

        assertThat(source.row).isEqualTo(2);
    }

    private static final class NumberedRows implements SortedRows {
        private final int count;
        private final Bytes value;
        private int row;

        NumberedRows(int count, int valueBytes) {
            this.count = count;
            this.value = Bytes.wrap(new byte[valueBytes]);
        }

        @Override
        public boolean next() {
            return ++row <= count;
        }

        @Override
        public Keyspace keyspace() {
            return EngineRows.KEYS;
        }

        @Override
        public Bytes key() {
            return Bytes.utf8("" + row);
        }

        @Override
        public Bytes value() {
            return value;
        }
    }
}
