package io.kvorum.storage.mapdb.allocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mapdb.Serializer.BYTE_ARRAY_NOSIZE;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.volume.Volume;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.storage.mapdb.page.JournaledVolume;
import io.kvorum.storage.mapdb.page.PageStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mapdb.DBMaker;
import org.mapdb.Store;
import org.mapdb.StoreDirect;

@Tag("slow")
final class BlockStoreTest {
    private static final int NULL = -1;

    /** Around the limits of index entries, small records and unlinked records. */
    private static final int[] EDGE_SIZES = {NULL, 0, 5, 6, 16, 160, 4_096, 4_097, 65_520, 65_521};

    private final SplittableRandom random = new SplittableRandom(1);
    private final PageStore pages;
    private final JournaledVolume volume;
    private StoreDirect direct;

    BlockStoreTest(@TempDir Path directory) throws IOException {
        StorageSettings settings =
                StorageSettings.of(Config.builder(StorageSettings.KEYS).build());
        pages = PageStore.create(Volume.local(), directory, settings, 1, damage -> {});
        volume = new JournaledVolume(pages);
        direct = (StoreDirect) DBMaker.volumeDB(volume, false).make().getStore();
    }

    @AfterEach
    void close() throws IOException {
        pages.close();
    }

    /** As in upgrades and rollbacks. Short turns end while MapDB's lists are partly drained. */
    @Test
    void recordsAndFreeSpaceSurviveTurnsWithMapDbsAllocator() {
        // The records then lie on both sides of the end of the bitmap's first segment
        skipSegments(125);
        long[] recids = LongStream.generate(direct::preallocate).limit(3_000).toArray();
        int[] sizes = new int[recids.length];
        Arrays.fill(sizes, NULL);
        long freeInBitmap = 0;
        for (int turn = 0; turn < 24; turn++) {
            BlockStore blocks = new BlockStore(direct, volume);
            blocks.saveSpace(random.nextBoolean());
            Store store = turn % 2 == 0 ? direct : blocks;
            for (int left = random.nextInt(turn % 4 == 1 ? 300 : 6_000); left > 0; left--) {
                int i = random.nextInt(recids.length);
                sizes[i] = random.nextInt(20) == 0
                        ? EDGE_SIZES[random.nextInt(EDGE_SIZES.length)]
                        : random.nextInt(16 << random.nextInt(9));
                store.update(recids[i], sizes[i] == NULL ? null : value(recids[i], sizes[i]), BYTE_ARRAY_NOSIZE);
            }
            freeInBitmap += blocks.freeBytesChange();
            long freeInLists = direct.getFreeSize();

            store.commit();
            direct = (StoreDirect) DBMaker.volumeDB(volume, true).make().getStore();

            assertThat(direct.getFreeSize()).isEqualTo(freeInLists);
            assertThat(bitmap().freeBytes(0, direct.getTotalSize())).isEqualTo(freeInBitmap);
            for (int i = 0; i < recids.length; i++) {
                assertThat(direct.get(recids[i], BYTE_ARRAY_NOSIZE))
                        .isEqualTo(sizes[i] == NULL ? null : value(recids[i], sizes[i]));
            }
        }
        assertThat(direct.getTotalSize()).isGreaterThan(130L << 20);
    }

    @Test
    void aReaderNeverSeesARecordThatIsBeingMoved() {
        skipSegments(2);
        BlockStore store = new BlockStore(direct, volume);
        long[] recids = LongStream.range(0, 11)
                .map(i -> store.put(value(i, 100), BYTE_ARRAY_NOSIZE))
                .toArray();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(
                () -> {
                    for (int n = 0; n < 20_000; n++) {
                        int i = random.nextInt(recids.length);
                        store.update(recids[i], value(i, random.nextInt(500)), BYTE_ARRAY_NOSIZE);
                    }
                },
                task -> new Thread(task).start());
        for (int i = 0; !writer.isDone(); i = (i + 1) % recids.length) {
            byte[] read = store.get(recids[i], BYTE_ARRAY_NOSIZE);
            assertThat(read).isEqualTo(value(i, read == null ? 0 : read.length));
        }
        writer.join();
    }

    @Test
    void spaceCannotBeFreedOrAllocatedTwice() {
        FreeBitmap bitmap = bitmap();
        long address = new StoreInternals(direct).append(64);
        bitmap.mark(address, 32, true);

        assertThatThrownBy(() -> bitmap.mark(address + 16, 32, true)).hasMessageContaining("already free");
        assertThatThrownBy(() -> bitmap.mark(address + 16, 32, false)).hasMessageContaining("already in use");
    }

    private FreeBitmap bitmap() {
        return new FreeBitmap(direct, new StoreInternals(direct), volume);
    }

    private void skipSegments(int count) {
        StoreInternals internals = new StoreInternals(direct);
        for (int i = 0; i < count; i++) {
            internals.appendSegment();
        }
    }

    private static byte[] value(long seed, int size) {
        byte[] value = new byte[size];
        new SplittableRandom(31 * seed + size).nextBytes(value);
        return value;
    }
}
