package io.kvorum.tck.storage;

import static io.kvorum.tck.search.Differences.requireEqual;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.StoredRows;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.Await;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The checks of STO-12 to STO-14. One backend is both sender and receiver; its content is replaced in between. */
final class ImageChecks {
    private static final int DAMAGED_PLACES = 24;
    private static final int BATCH_ROWS = 40;

    private final StorageSession session;
    private final boolean durable;
    private final StorageModel model = new StorageModel();
    private final SplittableRandom random = new SplittableRandom(1);

    /** Writes small and large values, and leaves the last batch unflushed. */
    ImageChecks(StorageSession session, boolean durable) {
        this.session = session;
        this.durable = durable;
        StorageWorkload.fill(session, model, 300);
        WriteBatch large = new WriteBatch();
        for (int i = 0; i < 60; i++) {
            large.put(StorageSession.BULK, model.newBulkKey(), LargeValues.value(i * 500, random));
        }
        session.backend().apply(large);
        model.apply(large);
        session.flush();
        StorageWorkload.churn(session, model, 1);
    }

    void isFrozen() {
        List<StorageRow> frozen = model.rows();
        byte[] bytes;
        try (StorageImage image = images().open()) {
            WriteBatch deletions = new WriteBatch();
            frozen.forEach(row -> deletions.delete(row.keyspace(), row.key()));
            session.backend().apply(deletions);
            session.flush();
            Await.result(session.backend().defragment());

            bytes = bytesOf(image);
            requireEqual(StorageSession.rows(image.rows()), frozen, "the image's rows");
            for (int i = 0; i < 50; i++) {
                int position = random.nextInt(bytes.length);
                int length = random.nextInt(bytes.length - position + 1);
                ByteBuffer part = ByteBuffer.allocate(length + 1).position(1);
                image.read(position, part);
                assertThat(part.flip().position(1).equals(ByteBuffer.wrap(bytes, position, length)))
                        .as("a second read at position %d gives the same bytes", position)
                        .isTrue();
            }
        }
        replaceContent();
        install(bytes);
        requireEqual(session.rows(), frozen, "the installed rows");
    }

    void holdsWholeBatches() {
        session.backend().replaceAll(new ListedRows(List.of()));
        for (int round = 0; round < 3; round++) {
            applyToTwoKeyspaces(0);
            CompletableFuture<StorageImage> opened =
                    CompletableFuture.supplyAsync(images()::open, StorageReplacementContract.OTHER_THREAD);
            for (int number = 1; number < 2_000 && !opened.isDone(); number++) {
                applyToTwoKeyspaces(number);
            }
            try (StorageImage image = Await.result(opened)) {
                List<StorageRow> rows = StorageSession.rows(image.rows());
                assertThat(rows).hasSize(BATCH_ROWS + 1);
                assertThat(rows.stream().map(StorageRow::value).distinct())
                        .as("values of one batch")
                        .hasSize(1);
                install(bytesOf(image));
                requireEqual(session.rows(), rows, "the installed rows");
            }
        }
    }

    private void applyToTwoKeyspaces(int number) {
        WriteBatch batch = StorageWorkload.batchOf(number, BATCH_ROWS);
        session.backend().apply(batch.put(StorageSession.WIDE, batch.key(0), batch.value(0)));
    }

    void isInstalledWithBatch() {
        byte[] bytes = imageBytes();
        List<StorageRow> old = replaceContent();
        WriteBatch changes = new WriteBatch()
                .delete(StorageSession.SMALL, model.existingKey(StorageSession.SMALL, 3))
                .put(StorageSession.WIDE, Bytes.utf8("local"), Bytes.utf8("receiver"));
        List<StorageRow> read = new ArrayList<>();
        try (LoadedRows loaded = load(bytes, read, changes)) {
            read.sort(Comparator.comparing(row -> StorageSession.KEYSPACES.indexOf(row.keyspace())));
            requireEqual(read, model.rows(), "the rows passed to the reader");
            requireEqual(session.rows(), old, "the rows before install()");
            loaded.install();
        }
        model.apply(changes);
        requireDurable(model.rows(), "the installed rows");
        StorageWorkload.churn(session, model, 2);
        session.flush();
        requireDurable(model.rows(), "the rows after further writes");
    }

    void canBeAbandoned() {
        byte[] bytes = imageBytes();
        List<StorageRow> old = replaceContent();
        assertThatThrownBy(() -> images().load(new ByteArrayInputStream(bytes), rows -> {
                    rows.next();
                    throw new ListedRows.SourceFailure();
                }))
                .isInstanceOf(ListedRows.SourceFailure.class);
        InputStream broken =
                new SequenceInputStream(new ByteArrayInputStream(bytes, 0, bytes.length / 2), new BrokenStream());
        assertThatThrownBy(() -> images().load(broken, reader(new ArrayList<>(), new WriteBatch())))
                .isInstanceOf(ListedRows.SourceFailure.class);
        load(bytes, new ArrayList<>(), new WriteBatch()).close();
        requireEqual(session.rows(), old, "the rows after abandoned loads");

        load(bytes, new ArrayList<>(), new WriteBatch());
        requireDurable(old, "the rows before install()");
    }

    void rejectsDamage() {
        byte[] bytes = imageBytes();
        List<StorageRow> old = replaceContent();
        for (int length : new int[] {0, 1, bytes.length / 2, bytes.length - 1}) {
            assertThatThrownBy(() -> install(Arrays.copyOf(bytes, length)), "an image cut off after %d bytes", length)
                    .isInstanceOf(StorageCorruptionException.class);
        }
        for (int i = 0; i < DAMAGED_PLACES; i++) {
            // Metadata is usually near one of the ends
            int position = switch (i % 3) {
                case 0 -> i;
                case 1 -> bytes.length - i;
                default -> random.nextInt(bytes.length);
            };
            byte[] damaged = bytes.clone();
            damaged[position] ^= 1;
            try {
                install(damaged);
            } catch (StorageCorruptionException rejected) {
                requireEqual(session.rows(), old, "the rows after a rejected image");
                continue;
            }
            requireEqual(
                    session.rows(), model.rows(), "the rows of an image that was accepted with damage at " + position);
            replaceContent();
        }
        install(bytes);
        requireEqual(session.rows(), model.rows(), "the rows of the intact image");
    }

    private StorageImages images() {
        return session.backend().images().orElseThrow();
    }

    private byte[] imageBytes() {
        try (StorageImage image = images().open()) {
            return bytesOf(image);
        }
    }

    private static byte[] bytesOf(StorageImage image) {
        OptionalLong length = image.measure();
        while (length.isEmpty()) {
            length = image.measure();
        }
        byte[] bytes = new byte[Math.toIntExact(length.getAsLong())];
        image.read(0, ByteBuffer.wrap(bytes));
        return bytes;
    }

    private List<StorageRow> replaceContent() {
        String format = images().format();
        List<StorageRow> rows = StorageWorkload.replacement(20);
        session.backend().replaceAll(new ListedRows(rows));
        if (durable) {
            session.reopen(StorageSession.KEYSPACES);
        }
        assertThat(images().format()).isEqualTo(format);
        return rows;
    }

    private void install(byte[] bytes) {
        try (LoadedRows loaded = load(bytes, new ArrayList<>(), new WriteBatch())) {
            loaded.install();
        }
    }

    private LoadedRows load(byte[] bytes, List<StorageRow> read, WriteBatch changes) {
        return images().load(new ByteArrayInputStream(bytes), reader(read, changes));
    }

    private static Function<SortedRows, WriteBatch> reader(List<StorageRow> read, WriteBatch changes) {
        return rows -> {
            while (rows.next()) {
                read.add(new StorageRow(rows.keyspace(), rows.key(), rows.value()));
            }
            if (rows instanceof StoredRows stored) {
                assertThat(read.stream()
                                .allMatch(row ->
                                        row.value().equals(stored.source().get(row.keyspace(), row.key()))))
                        .as("the source of StoredRows finds each row by its key")
                        .isTrue();
            }
            return changes;
        };
    }

    private void requireDurable(List<StorageRow> expected, String what) {
        requireEqual(session.rows(), expected, what);
        if (durable) {
            session.crashAndOpen();
            requireEqual(session.rows(), expected, what + ", after a crash,");
        }
    }

    private static final class BrokenStream extends InputStream {
        @Override
        public int read() {
            throw new ListedRows.SourceFailure();
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            return read();
        }
    }
}
