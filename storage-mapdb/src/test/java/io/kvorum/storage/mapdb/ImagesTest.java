package io.kvorum.storage.mapdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.volume.Volume;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the contract cannot check about MapDB's images. {@link PowerLossTest} installs them too. */
final class ImagesTest {
    private static final List<Long> ROWS = LongStream.range(0, 800).boxed().toList();

    @TempDir
    Path directory;

    static byte[] imageOf(StorageBackend storage) {
        try (StorageImage image = storage.images().orElseThrow().open()) {
            OptionalLong length = image.measure();
            while (length.isEmpty()) {
                length = image.measure();
            }
            byte[] bytes = new byte[(int) length.getAsLong()];
            image.read(0, ByteBuffer.wrap(bytes));
            return bytes;
        }
    }

    static void install(StorageBackend storage, byte[] image) {
        try (LoadedRows loaded = storage.images().orElseThrow().load(new ByteArrayInputStream(image), rows -> {
            while (rows.next()) {
                assertThat(rows.value()).isNotNull();
            }
            return new WriteBatch();
        })) {
            loaded.install();
        }
    }

    private SimulatedStore sender() {
        SimulatedStore sender = new SimulatedStore(Volume.local(), directory.resolve("sender"));
        sender.put(ROWS);
        return sender;
    }

    @Test
    void onlyLiveValuesTravelAndTheyStayCompressed() throws IOException {
        try (SimulatedStore sender = sender();
                SimulatedStore receiver = new SimulatedStore(Volume.local(), directory.resolve("receiver"))) {
            sender.delete(ROWS.subList(400, 800));
            byte[] image = imageOf(sender.storage);
            install(receiver.storage, image);

            assertThat(image.length).isLessThan(400 * SimulatedStore.VALUE_BYTES * 6 / 10);
            assertThat(receiver.valueFileBytes()).isBetween(image.length * 9L / 10, (long) image.length);
            assertThat(receiver.rows()).isEqualTo(ROWS.subList(0, 400));
        }
    }

    @Test
    void aValueMayBeLargerThanAChunk() {
        byte[] value = new byte[3 * MapDbImages.CHUNK_BYTES];
        new SplittableRandom(1).nextBytes(value);
        Bytes key = StorageMeasurement.key(1_000);
        try (SimulatedStore store = sender()) {
            store.storage.apply(new WriteBatch().put(RecordedBatches.ROWS, key, Bytes.wrap(value)));
            install(store.storage, imageOf(store.storage));
            assertThat(store.storage.get(RecordedBatches.ROWS, key)).isEqualTo(Bytes.wrap(value));
        }
    }

    @Test
    void aReceiverWithoutValueFilesKeepsFormat1() throws IOException {
        Config config = Config.builder(StorageSettings.KEYS)
                .set(StorageSettings.VALUE_FILE_THRESHOLD_BYTES, 0L)
                .build();
        try (SimulatedStore sender = sender();
                SimulatedStore receiver = new SimulatedStore(Volume.local(), directory.resolve("receiver"), config)) {
            install(receiver.storage, imageOf(sender.storage));

            assertThat(receiver.rows()).isEqualTo(ROWS);
            assertThat(receiver.valueFiles()).isEmpty();
        }
    }

    @Test
    void aDamagedValueFileIsNotSent() throws IOException {
        try (SimulatedStore sender = sender()) {
            Path file = sender.valueFiles().get(0);
            byte[] content = Files.readAllBytes(file);
            content[100] ^= 1;
            Files.write(file, content);

            assertThatThrownBy(() -> imageOf(sender.storage)).isInstanceOf(StorageCorruptionException.class);
        }
    }

    /** Commit 168de5a6 wrote the sample. */
    @Test
    void anImageOfFormat1IsLoaded() throws IOException {
        try (InputStream sample = ImagesTest.class.getResourceAsStream("/image-1.bin");
                SimulatedStore receiver = new SimulatedStore(Volume.local(), directory)) {
            install(receiver.storage, sample.readAllBytes());

            assertThat(receiver.rows()).containsExactly(7L);
            assertThat(receiver.storage.get(RecordedBatches.META, Bytes.utf8("name")))
                    .isEqualTo(Bytes.utf8("value"));
        }
    }

    @Test
    void aDamagedRowImageIsRejected() {
        try (SimulatedStore store = sender()) {
            store.delete(ROWS.subList(5, 800));
            byte[] image = imageOf(store.storage);
            assertThat(ByteBuffer.wrap(image).getInt()).isNotEqualTo(FileManifest.MAGIC);

            for (int position = 0; position < image.length; position += 1 + position / 2) {
                byte[] flipped = image.clone();
                flipped[position] ^= 1;
                for (byte[] damaged : List.of(flipped, Arrays.copyOf(image, position))) {
                    assertThatThrownBy(() -> install(store.storage, damaged))
                            .isInstanceOf(StorageCorruptionException.class);
                }
            }
            assertThat(store.rows()).isEqualTo(ROWS.subList(0, 5));
        }
    }
}
