package io.kvorum.storage.mapdb;

import static io.kvorum.storage.mapdb.ImagesTest.imageOf;
import static io.kvorum.storage.mapdb.ImagesTest.install;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.volume.Volume;
import io.kvorum.storage.mapdb.tree.Tree;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mapdb.DB;

/** Stores with little dead space, which are copied as files. */
final class FileImageTest {
    @TempDir
    Path directory;

    @Test
    void theReceiverGetsTheSameFilesAndCanReclaimTheirSpaceAfterARestart() throws IOException {
        try (SimulatedStore sender = open("sender");
                SimulatedStore receiver = open("receiver")) {
            sender.put(rows(0, 400));
            sender.flush();
            // The catalog in the sender's tree lacks these changes.
            sender.put(rows(400, 800));
            sender.delete(rows(0, 50));
            receiver.put(rows(900, 910));

            install(receiver.storage, fileImageOf(sender));

            assertThat(receiver.valueFiles())
                    .hasSizeGreaterThan(2)
                    .zipSatisfy(
                            sender.valueFiles(),
                            (copy, original) -> assertThat(copy).hasSameBinaryContentAs(original));
            assertThat(values(receiver)).isEqualTo(values(sender));
        }
        try (SimulatedStore receiver = open("receiver")) {
            assertThat(receiver.rows()).isEqualTo(rows(50, 800));
            receiver.put(rows(800, 810));
            receiver.delete(rows(50, 790));
            receiver.await(receiver.storage.defragment());
            assertThat(receiver.rows()).isEqualTo(rows(790, 810));
            assertThat(receiver.valueFileBytes()).isLessThan(20L * SimulatedStore.VALUE_BYTES);
        }
    }

    @Test
    void aLargeTreeStaysFrozenWhileTheSenderOverwritesItAndTheReceiverCanDoTheSame() {
        try (SimulatedStore sender = open("sender");
                SimulatedStore receiver = open("receiver")) {
            putSmall(sender, "first");
            sender.flush();
            try (StorageImage image = sender.storage.images().orElseThrow().open()) {
                assertThat(image).isInstanceOf(FileImage.class);
                putSmall(sender, "second");
                sender.flush();
                byte[] bytes = new byte[(int) image.measure().orElseThrow()];
                image.read(0, ByteBuffer.wrap(bytes));
                install(receiver.storage, bytes);
            }
            assertSmall(receiver, "first");
            putSmall(receiver, "third");
            receiver.flush();
        }
        try (SimulatedStore receiver = open("receiver")) {
            assertSmall(receiver, "third");
        }
    }

    @Test
    void aDamagedOrTruncatedImageLeavesNoFilesBehind() throws IOException {
        try (SimulatedStore sender = open("sender");
                SimulatedStore receiver = open("receiver")) {
            sender.put(rows(0, 20));
            byte[] image = fileImageOf(sender);
            List<String> before = Volume.local().list(directory.resolve("receiver"));

            for (int position = 0; position < image.length; position += 1 + position / 3) {
                byte[] flipped = image.clone();
                flipped[position] ^= 1;
                for (byte[] damaged : List.of(flipped, Arrays.copyOf(image, position))) {
                    assertThatThrownBy(() -> install(receiver.storage, damaged), "position %d", position)
                            .isInstanceOf(StorageCorruptionException.class);
                    assertThat(Volume.local().list(directory.resolve("receiver")))
                            .isEqualTo(before);
                }
            }
            install(receiver.storage, image);
            assertThat(receiver.rows()).isEqualTo(rows(0, 20));
        }
    }

    /** Without a checkpoint, the reader scans all rows after the last byte has arrived, so closing the stream cannot stop it. */
    @Test
    void closingTheStorageStopsTheReader() {
        try (SimulatedStore sender = open("sender");
                SimulatedStore receiver = open("receiver")) {
            sender.put(rows(0, 20));
            InputStream image = new ByteArrayInputStream(fileImageOf(sender));

            assertThatThrownBy(() -> receiver.storage.images().orElseThrow().load(image, rows -> {
                        rows.next();
                        receiver.storage.close();
                        rows.next();
                        return new WriteBatch();
                    }))
                    .hasMessage("the storage is closed");
            assertThat(directory.resolve("receiver")).isDirectoryNotContaining("glob:**-2");
        }
    }

    @Test
    void anImageCannotSelectJavaDeserialization() {
        try (SimulatedStore sender = open("sender");
                SimulatedStore receiver = open("receiver")) {
            sender.put(rows(0, 20));
            DB database = ((MapDbStorage) sender.storage).usable().database();
            SortedMap<String, String> names = database.nameCatalogLoad();
            names.put(Tree.storedName(RecordedBatches.ROWS) + "#valueSerializer", "org.mapdb.Serializer#JAVA");
            database.nameCatalogSave(names);
            byte[] image = fileImageOf(sender);

            assertThatThrownBy(() -> install(receiver.storage, image))
                    .isInstanceOf(StorageCorruptionException.class)
                    .hasMessageContaining("unexpected serializer");
        }
    }

    private SimulatedStore open(String name) {
        return new SimulatedStore(Volume.local(), directory.resolve(name));
    }

    private static List<Long> rows(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    private static List<?> values(SimulatedStore store) {
        return List.copyOf(((MapDbStorage) store.storage).usable().values().all());
    }

    private static byte[] fileImageOf(SimulatedStore store) {
        byte[] image = imageOf(store.storage);
        assertThat(ByteBuffer.wrap(image).getInt()).isEqualTo(FileManifest.MAGIC);
        return image;
    }

    private static void putSmall(SimulatedStore store, String text) {
        WriteBatch batch = new WriteBatch();
        rows(0, 15_000).forEach(row -> batch.put(RecordedBatches.ROWS, StorageMeasurement.key(row), small(text, row)));
        store.storage.apply(batch);
    }

    private static void assertSmall(SimulatedStore store, String text) {
        assertThat(rows(0, 15_000))
                .allMatch(row ->
                        small(text, row).equals(store.storage.get(RecordedBatches.ROWS, StorageMeasurement.key(row))));
    }

    private static Bytes small(String text, long row) {
        return Bytes.utf8((text + row).repeat(30));
    }
}
