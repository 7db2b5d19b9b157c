package io.kvorum.storage.mapdb.value;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The value files of a store, and how much of each is live. The heap holds a few numbers per file and nothing per value. A rebuilt tree
 * shares this object with the tree that it replaces, unless value files are disabled.
 *
 * <p>Methods marked "writer" need the storage's writer lock. All others are safe for any thread.
 */
public final class ValueFiles {
    /** A file is full at a sixteenth of the size of all files, so that small stores reclaim space early and large ones have few files. */
    private static final int FILE_DIVISOR = 16;

    private static final long FILE_BYTES_MIN = 1L << 20;
    static final long FILE_BYTES_MAX = 64L << 20;
    private static final int REUSED_BUFFER_BYTES = 128 << 10;

    private final ValueCatalog.Identity identity;
    private final long thresholdBytes;
    private final ValueDirectory directory;
    private final ValueAppender appender;
    private final ValueReaders readers;
    private final Runnable onWork;
    private final NavigableMap<Integer, ValueFile> files = new ConcurrentSkipListMap<>();

    // Changed by the writer only
    private final Set<Integer> changed = new TreeSet<>();
    private byte[] buffer = new byte[0];
    private RecordRun run = new RecordRun(0);
    private volatile int active = 1;
    private volatile Totals totals = new Totals(0, 0, 0);

    private record Totals(long bytes, long liveBytes, long liveValueBytes) {}

    /**
     * Shared by all value files of a storage.
     *
     * @param root the storage's directory
     * @param thresholdBytes values of at least this size go to value files; 0 if none do
     * @param onDamage called before a reader fails on a damaged file
     * @param onWork called when there may be something to sync, relocate or delete; must not block
     */
    public record Environment(
            Volume files,
            Path root,
            long thresholdBytes,
            Consumer<StorageCorruptionException> onDamage,
            Runnable onWork) {}

    /** Starts without files, and does not touch the disk. */
    public ValueFiles(Environment environment, ValueCatalog.Identity identity) {
        this.identity = identity;
        this.thresholdBytes = environment.thresholdBytes();
        this.onWork = environment.onWork();
        this.directory = new ValueDirectory(environment.files(), environment.root(), identity.directory());
        this.appender = new ValueAppender(directory);
        this.readers = new ValueReaders(directory, identity.marker(), environment.onDamage(), onWork);
    }

    /** Writer: adopts the files of a committed catalog. Appending continues in the last of them. */
    public void load(ValueCatalog catalog) {
        catalog.files().forEach(this::adopt);
    }

    /** Writer: stores part of a file from another store with the same marker, before the file is {@linkplain #adopt adopted}. */
    public void write(ValueFile file, long position, ByteBuffer bytes) throws IOException {
        appender.write(file.number(), position, bytes);
    }

    /** Writer: adds an existing file, whose number is higher than those of the others. */
    public void adopt(ValueFile file) {
        update(empty(file.number()), file);
        active = file.number();
    }

    public long marker() {
        return identity.marker();
    }

    /** Writer: fails if a file is missing or truncated, and deletes the files that a crash left behind. */
    public void recover() throws IOException {
        directory.recover(files.values());
    }

    public Path directory() {
        return directory.path();
    }

    /** Writer: returns what the tree must hold for a row, which is the value itself unless it was appended to a file. */
    public Bytes store(Keyspace keyspace, Bytes key, Bytes value) throws IOException {
        return staysInTree(value.length()) ? value : append(encode(keyspace, key, value));
    }

    /** Writer: the same for each row of a batch; null for a deletion. On a full disk, values go into the tree, whose commit can wait for space. */
    public @Nullable Bytes[] store(WriteBatch batch) throws IOException {
        @Nullable Bytes[] stored = new Bytes[batch.size()];
        for (int row = 0; row < stored.length; row++) {
            Bytes value = batch.value(row);
            stored[row] = value;
            if (value == null || staysInTree(value.length())) {
                continue;
            }
            ValueRecord record = encode(batch.keyspace(row), batch.key(row), value);
            if (!run.hasRoomFor(record)) {
                appendRun(stored);
            }
            run.add(row, record);
            if (run.isFull()) {
                appendRun(stored);
            }
        }
        appendRun(stored);
        return stored;
    }

    private void appendRun(@Nullable Bytes[] stored) throws IOException {
        try {
            if (!run.entries().isEmpty()) {
                appender.write(active, activeFile().bytes(), run.bytes());
                run.entries().forEach(entry -> stored[entry.row()] = account(entry.recordBytes(), entry.valueBytes()));
                finishIfFull();
            }
        } catch (VolumeFullException full) {
            // The rows keep their values.
        } finally {
            run.clear();
        }
    }

    private ValueRecord encode(Keyspace keyspace, Bytes key, Bytes value) {
        Bytes name = Bytes.utf8(keyspace.name());
        int needed = ValueRecord.bufferBytes(name, key, value);
        if (buffer.length == 0) {
            buffer = new byte[REUSED_BUFFER_BYTES];
            run = new RecordRun(REUSED_BUFFER_BYTES);
        }
        return ValueRecord.encode(name, key, value, needed <= buffer.length ? buffer : new byte[needed]);
    }

    /** Writer: stores a record from another store, whose threshold may differ, and returns what the tree must hold for its row. */
    public Bytes store(ValueRecord record) throws IOException {
        return staysInTree(record.valueBytes()) ? record.value() : append(record);
    }

    private boolean staysInTree(int valueBytes) {
        return thresholdBytes == 0 || valueBytes < thresholdBytes;
    }

    /** Writer: appends a record and returns the reference to it. A failure changes nothing. */
    public Bytes append(ValueRecord record) throws IOException {
        appender.write(active, activeFile().bytes(), record.toByteBuffer());
        Bytes reference = account(record.length(), record.valueBytes());
        finishIfFull();
        return reference;
    }

    /** The file to which records are appended; empty before its first one. */
    public ValueFile activeFile() {
        return files.getOrDefault(active, empty(active));
    }

    /** Extends the active file by a record that has been written, and returns the reference to it. */
    private Bytes account(int recordBytes, int valueBytes) {
        ValueFile file = activeFile();
        ValueReference reference = new ValueReference(file.number(), (int) file.bytes(), recordBytes, valueBytes);
        update(file, file.plus(reference));
        return reference.encode(identity.marker());
    }

    private void finishIfFull() {
        if (activeFile().bytes() >= Math.min(FILE_BYTES_MAX, Math.max(FILE_BYTES_MIN, totals.bytes() / FILE_DIVISOR))) {
            finishActiveFile();
        }
    }

    /** Writer: the next record starts a new file, so that the current one can be reclaimed. */
    public void finishActiveFile() {
        int finished = active;
        if (files.containsKey(finished)) {
            appender.finishFile();
            changed.add(finished);
            active = finished + 1;
            onWork.run();
        }
    }

    /** Writer: called when the tree no longer holds {@code stored}. */
    public void release(@Nullable Bytes stored) {
        ValueReference reference = stored == null ? null : ValueReference.decode(stored, identity.marker());
        if (reference != null) {
            ValueFile file = Objects.requireNonNull(files.get(reference.file()), "the value file of a row");
            update(file, file.minus(reference));
            onWork.run();
        }
    }

    private void update(ValueFile before, ValueFile after) {
        files.put(after.number(), after);
        changed.add(after.number());
        Totals sum = totals;
        totals = new Totals(
                sum.bytes() + after.bytes() - before.bytes(),
                sum.liveBytes() + after.liveBytes() - before.liveBytes(),
                sum.liveValueBytes() + after.liveValueBytes() - before.liveValueBytes());
    }

    private static ValueFile empty(int number) {
        return new ValueFile(number, 0, 0, 0);
    }

    /**
     * Writer: updates the catalog of the current tree for a commit.
     *
     * @return the files that were dropped from it, for {@link #retire}
     */
    public List<ValueFile> prepareCommit(ValueCatalog catalog) {
        List<ValueFile> kept = new ArrayList<>();
        List<ValueFile> dropped = new ArrayList<>();
        for (int number : changed) {
            ValueFile file = Objects.requireNonNull(files.get(number));
            (file.liveBytes() == 0 && number != active ? dropped : kept).add(file);
        }
        catalog.put(identity, kept);
        for (ValueFile file : dropped) {
            catalog.remove(file);
            update(file, empty(file.number()));
            files.remove(file.number());
        }
        changed.clear();
        return dropped;
    }

    /** Writer: lists all files in the catalog of a tree that is about to become the current one. */
    public void listAll(ValueCatalog catalog) {
        catalog.put(identity, files.values());
    }

    /** Makes all records appended so far durable. */
    public void sync() throws IOException {
        appender.sync();
    }

    public long unsyncedBytes() {
        return appender.unsyncedBytes();
    }

    /** Allows files to be deleted, after the commit that dropped them has become durable. */
    public void retire(List<ValueFile> dropped) {
        readers.retire(dropped);
    }

    /** Deletes the retired files that no reader needs. One thread at a time. */
    public void deleteRetired() throws IOException {
        readers.deleteUnused();
    }

    /** A reader for the live tree. It delays the deletion of all files, so it must be short-lived. */
    public ValueReader reader() {
        return readers.open(Integer.MAX_VALUE);
    }

    /** Writer: a reader for a snapshot taken now. It delays the deletion only of files that exist now. */
    public ValueReader snapshotReader() {
        return readers.open(active);
    }

    /** A live view of all files, in ascending order. */
    public Collection<ValueFile> all() {
        return Collections.unmodifiableCollection(files.values());
    }

    /** No file has a higher number. */
    int activeNumber() {
        return active;
    }

    /** The files to which nothing is appended any more, in ascending order. */
    public List<ValueFile> finished() {
        return List.copyOf(files.headMap(active).values());
    }

    /** Size of all files on disk. */
    public long fileBytes() {
        return totals.bytes() + readers.obsoleteBytes();
    }

    /** Uncompressed size of the live values. */
    public long liveValueBytes() {
        return totals.liveValueBytes();
    }

    /** Size of the dead records, including the retired files. */
    public long deadBytes() {
        Totals sum = totals;
        return sum.bytes() - sum.liveBytes() + readers.obsoleteBytes();
    }

    /** Size of the retired files that readers keep. */
    public long pinnedBytes() {
        return readers.pinnedBytes();
    }

    /** Stops writing. Open readers keep working. Idempotent. */
    public void close() throws IOException {
        readers.close(false);
        appender.close();
    }

    /** Like {@link #close}, and also deletes all files when the last reader has finished. */
    public void discard() throws IOException {
        appender.close();
        readers.close(true);
    }
}
