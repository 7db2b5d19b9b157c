package io.kvorum.storage.mapdb.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.volume.VolumeDecorator;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFileDecorator;
import io.kvorum.spi.volume.VolumeFullException;
import io.kvorum.storage.mapdb.disk.FreeSpace;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.tck.FaultyVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page store below MapDB, byte by byte. */
final class PageStoreTest {
    private static final int BYTES = 1 << 18;
    private static final StorageSettings SETTINGS =
            new StorageSettings(1 << 20, 1 << 20, 1 << 20, 16 * Page.SIZE, 0, 0, 1 << 20, false);

    @TempDir
    Path directory;

    private boolean journalIsFull;
    private boolean spoilsSideFiles;
    private final FaultyVolume files = new FaultyVolume() {
        @Override
        protected synchronized void write(Path path, VolumeFile file, ByteBuffer source, long position)
                throws IOException {
            if (journalIsFull && position == 0 && path.endsWith(PageStore.JOURNAL)) {
                journalIsFull = false;
                file.write(ByteBuffer.wrap(new byte[] {source.get()}), position);
                throw new VolumeFullException("No space left on device");
            }
            file.write(source, position);
            if (spoilsSideFiles && path.getFileName().toString().startsWith(PageStore.SIDE)) {
                file.write(ByteBuffer.wrap(new byte[] {77}), position);
            }
        }
    };
    private final List<StorageCorruptionException> damages = new ArrayList<>();
    private final Consumer<StorageCorruptionException> onDamage = damages::add;

    @Test
    void numbersAndBytesAreReadBackAcrossPagesFromMemoryAndFromTheFile() throws IOException {
        try (PageStore store = created()) {
            JournaledVolume volume = new JournaledVolume(store);
            volume.ensureAvailable(BYTES);
            byte[] model = new byte[BYTES];
            Random random = new Random(5);
            for (int round = 0; round < 60; round++) {
                change(volume, model, random);
                if (round % 3 == 0) {
                    store.commit(volume.freeze(0));
                }
                assertThat(content(volume)).isEqualTo(model);
                long at = random.nextInt(BYTES - 8);
                volume.putLong(at, 0x0102030405060708L);
                assertThat(volume.getLong(at)).isEqualTo(0x0102030405060708L);
                assertThat(volume.getInt(at + 2)).isEqualTo(0x03040506);
                assertThat(volume.getUnsignedShort(at + 6)).isEqualTo(0x0708);
                assertThat(volume.getDataInput(at, 8).readLong()).isEqualTo(0x0102030405060708L);
                volume.getData(at, model, (int) at, 8);
            }
        }
    }

    @Test
    void whatWasNotCommittedIsGoneAfterOpening() throws IOException {
        byte[] model = new byte[BYTES];
        try (PageStore store = created()) {
            JournaledVolume volume = new JournaledVolume(store);
            volume.ensureAvailable(BYTES);
            change(volume, model, new Random(1));
            store.commit(volume.freeze(42));
            change(volume, model.clone(), new Random(2));
            volume.freeze(43);
        }
        try (PageStore store = PageStore.open(files, directory, SETTINGS, onDamage)) {
            assertThat(content(new JournaledVolume(store))).isEqualTo(model);
            assertThat(store.leaked()).isEqualTo(42);
        }
    }

    @Test
    void aCommitWaitsForSpaceAtTheFirstWriteOfAJournalHeaderSlot() throws IOException {
        FreeSpace space = new FreeSpace(files, directory);
        try (PageStore store = created()) {
            JournaledVolume volume = new JournaledVolume(store);
            volume.ensureAvailable(BYTES);
            volume.putLong(0, 1);
            store.commit(volume.freeze(0), space);

            // Low space forces a checkpoint, whose header goes to the slot that is still a hole
            files.setFreeBytes(0);
            journalIsFull = true;
            volume.putLong(0, 2);
            store.commit(volume.freeze(0), space);
            assertThat(journalIsFull).isFalse();
        }
        try (PageStore store = PageStore.open(files, directory, SETTINGS, onDamage)) {
            assertThat(new JournaledVolume(store).getLong(0)).isEqualTo(2);
        }
    }

    @Test
    void theJournalOfASmallStoreStaysSmallAndThatOfALargerOneIsNotEmptiedMoreOften() throws IOException {
        assertThat(journalAfter(16 << 20, 1 << 20)).isBetween(4L << 20, 6L << 20);
        assertThat(journalAfter(48 << 20, 8 << 20)).isBetween(16L << 20, 26L << 20);
    }

    /** Size of the journal's file when all pages of a store of {@code bytes} were written again and again. */
    private long journalAfter(long journalled, int bytes) throws IOException {
        StorageSettings settings =
                new StorageSettings(64 << 20, 1 << 20, 1 << 20, 16 * Page.SIZE, 0, 0, 1 << 20, false);
        Path place = Files.createDirectory(directory.resolve("store-" + bytes));
        try (PageStore store = PageStore.create(files, place, settings, 1, onDamage)) {
            store.checkpoint();
            JournaledVolume volume = new JournaledVolume(store);
            volume.ensureAvailable(bytes);
            for (long written = 0; written < journalled; written += bytes) {
                for (int at = 0; at < bytes; at += Page.SIZE) {
                    volume.putLong(at, written + 1);
                }
                store.commit(volume.freeze(0));
            }
            return Files.size(place.resolve(PageStore.JOURNAL));
        }
    }

    @Test
    void aPinShowsItsMomentWhateverIsCommittedAfterwards() throws IOException {
        try (PageStore store = created()) {
            JournaledVolume volume = new JournaledVolume(store);
            volume.ensureAvailable(BYTES);
            byte[] model = new byte[BYTES];
            Random random = new Random(9);
            for (int round = 0; round < 20; round++) {
                change(volume, model, random);
                FrozenPages beforePin = volume.freeze(0);
                change(volume, model, random);
                byte[] moment = model.clone();
                Pin pin = volume.pin(Long.MAX_VALUE);
                PinnedVolume early = new PinnedVolume(pin);
                assertThat(content(early)).isEqualTo(moment);
                change(volume, model, random);
                assertThat(content(new PinnedVolume(pin))).isEqualTo(moment);
                store.commit(beforePin);
                assertThat(content(new PinnedVolume(pin))).isEqualTo(moment);
                store.commit(volume.freeze(0));
                change(volume, model, random);
                store.commit(volume.freeze(0));
                assertThat(content(new PinnedVolume(pin))).isEqualTo(moment);
                assertThat(content(early)).isEqualTo(moment);
                assertThat(content(volume)).isEqualTo(model);
                pin.close();
                assertThatThrownBy(pin::requireWhole).isInstanceOf(StorageException.class);
            }
            assertThat(store.pinnedBytes()).isZero();
        }
    }

    @Test
    void sto8_whatAPinKeepsBesideTheStoreIsComparedTooAndOnlyThePinIsLost() throws IOException {
        try (PageStore store = created()) {
            JournaledVolume volume = new JournaledVolume(store);
            volume.ensureAvailable(BYTES);
            volume.putLong(0, 1);
            store.commit(volume.freeze(0));
            Pin pin = volume.pin(Long.MAX_VALUE);
            spoilsSideFiles = true;
            volume.putLong(0, 2);
            store.commit(volume.freeze(0));
            PinnedVolume pinned = new PinnedVolume(pin);
            assertThatThrownBy(() -> pinned.getLong(0))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("snapshot is no longer valid");
            assertThat(volume.getLong(0)).isEqualTo(2);
            assertThat(damages).isEmpty();
        }
    }

    @Test
    void pagesThatTheFileHasGrownByAreNotReadBeforeTheirFirstWrite() throws IOException {
        AtomicInteger reads = new AtomicInteger();
        VolumeDecorator counting = new VolumeDecorator(files) {
            @Override
            public VolumeFile open(Path path, Mode mode) throws IOException {
                return new VolumeFileDecorator(super.open(path, mode)) {
                    @Override
                    public boolean read(ByteBuffer target, long position) throws IOException {
                        reads.incrementAndGet();
                        return super.read(target, position);
                    }
                };
            }
        };
        try (PageStore store = PageStore.create(counting, directory, SETTINGS, 99, onDamage)) {
            JournaledVolume volume = new JournaledVolume(store);
            volume.ensureAvailable(BYTES);
            for (long at = 0; at < BYTES; at += Page.SIZE) {
                volume.putLong(at, 7);
                store.commit(volume.freeze(0));
            }
            assertThat(reads).hasValue(0);

            assertThat(volume.getLong(BYTES - Page.SIZE)).isEqualTo(7);
            assertThat(reads).hasValue(1);
        }
    }

    private PageStore created() throws IOException {
        PageStore store = PageStore.create(files, directory, SETTINGS, 99, onDamage);
        store.checkpoint();
        return store;
    }

    private static void change(JournaledVolume volume, byte[] model, Random random) {
        for (int i = 0; i < 12; i++) {
            byte[] bytes = new byte[1 + random.nextInt(random.nextInt(4) == 0 ? 10_000 : 300)];
            random.nextBytes(bytes);
            int at = random.nextInt(BYTES - bytes.length);
            volume.putData(at, bytes, 0, bytes.length);
            System.arraycopy(bytes, 0, model, at, bytes.length);
        }
        int from = random.nextInt(BYTES - 6_000);
        volume.clear(from, from + 5_000);
        Arrays.fill(model, from, from + 5_000, (byte) 0);
    }

    private static byte[] content(PagedVolume volume) {
        byte[] content = new byte[BYTES];
        volume.getData(0, content, 0, BYTES);
        return content;
    }
}
