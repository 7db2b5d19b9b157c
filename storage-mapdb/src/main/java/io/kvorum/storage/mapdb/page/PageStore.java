package io.kvorum.storage.mapdb.page;

import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.storage.mapdb.disk.FreeSpace;
import io.kvorum.storage.mapdb.disk.StorageFileDamage;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pages on disk that change only by whole commits.
 *
 * <p>A commit is one record in the journal and one sync of it; the pages follow to the data file without a sync. A
 * checkpoint syncs data and checksums and empties the journal. Opening applies the journal. Commits belong to one thread
 * at a time, the flush lane; reading is for any thread.
 *
 * <p>Each page is compared with its checksum whenever it is {@link PageReader read from the file}, for a fraction of a
 * microsecond; a start is not delayed by it.
 */
public final class PageStore implements AutoCloseable {
    public static final String DATA = "data";
    public static final String JOURNAL = "journal";
    public static final String CHECKSUMS = "checksums";
    static final String SIDE = "pinned";

    private static final Logger LOG = LoggerFactory.getLogger(PageStore.class);
    private static final int BUFFER_PAGES = 64;
    private static final long JOURNAL_BYTES_MIN = 4L << 20;
    private static final int JOURNAL_PER_DATA = 2;

    private final Volume files;
    private final Path directory;
    private final long journalBytesMax;
    private final PageTable table = new PageTable();
    private final PageFile data;
    private final PageReader reader;
    private final Journal journal;
    private final ChecksumFile checksums;
    private final List<Pin> pins = new CopyOnWriteArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_PAGES * Page.SIZE);

    /** The store's own until it is closed, and one of each who reads beside its writer. */
    private final AtomicInteger holds = new AtomicInteger(1);

    private volatile boolean obsolete;
    private boolean journalled;
    private volatile long dataLength;
    private long sideFiles;

    private PageStore(
            Volume files, Path directory, StorageSettings settings, Consumer<StorageCorruptionException> onDamage)
            throws IOException {
        this.files = files;
        this.directory = directory;
        this.journalBytesMax = settings.journalBytesMax();
        this.data = new PageFile(files, directory.resolve(DATA));
        this.reader = new PageReader(table, data, named(DATA), new PageCache(settings.pageCacheBytes()), onDamage);
        this.journal = new Journal(files.open(directory.resolve(JOURNAL), Volume.Mode.CREATE), named(JOURNAL));
        this.checksums =
                new ChecksumFile(files.open(directory.resolve(CHECKSUMS), Volume.Mode.CREATE), named(CHECKSUMS));
    }

    /**
     * Begins a store in an empty directory. Until {@link #checkpoint} is called nothing is journalled: nobody may rely on
     * the store before. Each commit is synced nevertheless: whoever else waits for the disk, as the log does, would wait
     * for a whole store at the end otherwise.
     *
     * @param salt unpredictable, so that no user's value can look like a record of the journal
     * @param onDamage told once a page turns out not to be what was written
     */
    public static PageStore create(
            Volume files,
            Path directory,
            StorageSettings settings,
            long salt,
            Consumer<StorageCorruptionException> onDamage)
            throws IOException {
        PageStore store = new PageStore(files, directory, settings, onDamage);
        store.journal.create(salt);
        return store;
    }

    /** Opens a store and brings it to its last commit. */
    public static PageStore open(
            Volume files, Path directory, StorageSettings settings, Consumer<StorageCorruptionException> onDamage)
            throws IOException {
        for (String name : List.of(DATA, JOURNAL, CHECKSUMS)) {
            if (!files.exists(directory.resolve(name))) {
                throw new StorageFileDamage(directory.resolve(name).toString(), 0, "it is missing");
            }
        }
        PageStore store = new PageStore(files, directory, settings, onDamage);
        try {
            store.recover();
        } catch (IOException | RuntimeException failed) {
            store.close();
            throw failed;
        }
        return store;
    }

    private void recover() throws IOException {
        for (String name : files.list(directory)) {
            if (name.startsWith(SIDE)) {
                files.delete(directory.resolve(name));
            }
        }
        journal.open();
        table.ensurePages(pages(journal.dataLength()));
        checksums.load(table, pages(journal.dataLength()));
        journal.recover((number, checksum, page) -> {
            table.ensurePages(number + 1);
            data.ensureLength(number + 1 << Page.SHIFT);
            data.write(page, number);
            table.setChecksum(number, checksum);
            checksums.changed(number);
        });
        dataLength = journal.dataLength();
        table.ensurePages(pages(dataLength));
        requireLength();
        checkpoint();
    }

    /** Restores the damaged pages whose current version is still in an old record of the journal. Only for salvage. */
    public void restoreDamagedPages() throws IOException {
        journal.visitAllEpochs((number, checksum, page) -> {
            if (number < pages(dataLength)
                    && checksum == PageTable.checksum(table.seal(number))
                    && reader.inFile(number) == null) {
                // Reads verify the copy like any other page
                data.write(page, number);
            }
        });
    }

    private void requireLength() throws StorageFileDamage {
        long last = pages(dataLength) - 1;
        while (last >= 0 && PageTable.checksum(table.seal(last)) == PageChecksum.NEVER_WRITTEN) {
            last--;
        }
        if (data.length() < last + 1 << Page.SHIFT) {
            throw new StorageFileDamage(named(DATA), data.length(), "it ends before page " + last);
        }
    }

    PageTable table() {
        return table;
    }

    public PageReader reader() {
        return reader;
    }

    /** Bytes of the store after the last commit. */
    public long dataLength() {
        return dataLength;
    }

    public long leaked() {
        return journal.leaked();
    }

    /** Bytes of the journal, which is there whatever the store holds. Any thread. */
    public long journalBytes() {
        return journal.length();
    }

    /** Any thread. */
    public boolean hasPins() {
        return !pins.isEmpty();
    }

    /** Bytes that open pins hold beside the store. Any thread. */
    public long pinnedBytes() {
        long sum = 0;
        for (Pin pin : pins) {
            sum += pin.pinnedBytes();
        }
        return sum;
    }

    /** Makes a frozen state durable. When it returns, a crash cannot lead back behind it. The flush lane's. */
    public void commit(FrozenPages frozen) throws IOException {
        commit(frozen, FreeSpace.Write::run);
    }

    /** The same for the store that is in use, which must not fail for lack of space: it reuses its journal early, and waits. */
    public void commit(FrozenPages frozen, FreeSpace space) throws IOException {
        if (journal.used() > Journal.RECORDS_START && space.isLow()) {
            checkpoint(space::retry);
        }
        commit(frozen, space::retry);
    }

    /** Runs the writes of a commit. */
    interface Writer {
        void run(FreeSpace.Write write) throws IOException;
    }

    private void commit(FrozenPages frozen, Writer writer) throws IOException {
        List<Page> pages = frozen.newest(table);
        if (journalled) {
            writer.run(() -> journal.append(pages, frozen.dataLength(), frozen.leaked()));
        } else {
            for (Page page : pages) {
                page.checksum = PageChecksum.of(page.bytes);
            }
            journal.assume(frozen.dataLength(), frozen.leaked());
        }
        dataLength = frozen.dataLength();
        writeData(pages, writer);
        if (!journalled) {
            data.sync();
        } else if (journal.used() > checkpointBytes()) {
            checkpoint(writer);
        }
    }

    /** A journal that is much larger than the store would save a small one few syncs, and take most of its disk space. */
    private long checkpointBytes() {
        return Math.min(journalBytesMax, Math.max(JOURNAL_BYTES_MIN, JOURNAL_PER_DATA * dataLength));
    }

    /** Makes the data file stand for itself and empties the journal. The flush lane's, or the creator's. */
    public void checkpoint() throws IOException {
        checkpoint(FreeSpace.Write::run);
    }

    private void checkpoint(Writer writer) throws IOException {
        data.sync();
        writer.run(() -> checksums.store(table, pages(dataLength)));
        journal.reset(writer);
        journalled = true;
    }

    private void writeData(List<Page> pages, Writer writer) throws IOException {
        if (pages.isEmpty()) {
            return;
        }
        writer.run(() -> data.ensureLength(pages.get(pages.size() - 1).number + 1 << Page.SHIFT));
        int start = 0;
        for (int i = 1; i <= pages.size(); i++) {
            if (i == pages.size() || pages.get(i).number != pages.get(i - 1).number + 1 || i - start == BUFFER_PAGES) {
                writeRun(pages.subList(start, i), writer);
                start = i;
            }
        }
    }

    private void writeRun(List<Page> run, Writer writer) throws IOException {
        buffer.clear();
        for (Page page : run) {
            for (Pin pin : pins) {
                pin.preserve(page);
            }
            buffer.put(page.bytes);
        }
        buffer.flip();
        writer.run(() -> data.write(buffer.rewind(), run.get(0).number));
        for (Page page : run) {
            table.setChecksum(page.number, page.checksum);
            checksums.changed(page.number);
            reader.written(page);
            table.drop(page);
        }
    }

    /** Keeps the data file open for reading until {@link #letGo}; false if it is closed already. Any thread. */
    public boolean hold() {
        return holds.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    /** Makes the last {@link #letGo} delete the directory. Windows cannot delete it earlier. */
    public void deleteAfterClose() {
        obsolete = true;
    }

    /** Ends one hold; the last one closes the data file. Any thread. */
    public void letGo() {
        if (holds.decrementAndGet() == 0) {
            try {
                data.endReading();
                if (obsolete) {
                    Volumes.deleteRecursively(files, directory);
                }
            } catch (IOException failed) {
                LOG.warn("cannot release the files in {}; the next start deletes unused ones", directory, failed);
            }
        }
    }

    /** The writer's, while the store is open. */
    void add(Pin pin) {
        hold();
        pins.add(pin);
    }

    void remove(Pin pin) {
        pins.remove(pin);
        letGo();
    }

    /** A file for the pages of one pin. Recovery deletes those that a crash leaves behind. */
    PageFile openSideFile() throws IOException {
        return new PageFile(files, directory.resolve(SIDE + "-" + sideFiles++));
    }

    /** Gives a side file back; that it cannot be closed harms nobody. */
    void closeSideFile(PageFile side) {
        try {
            side.discard();
        } catch (IOException ignored) {
            // the next start deletes it
        }
    }

    private String named(String name) {
        return directory.resolve(name).toString();
    }

    private static long pages(long bytes) {
        return bytes + Page.SIZE - 1 >>> Page.SHIFT;
    }

    /** Ends writing; who holds the store may go on reading. The pins' files stay with the pins. Once. */
    @Override
    public void close() throws IOException {
        try (data;
                journal;
                checksums) {
            journalled = false;
        } finally {
            letGo();
        }
    }
}
