package io.kvorum.storage.mapdb.value;

import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Tracks the open readers, and keeps obsolete files until no reader can need them. Any thread. */
final class ValueReaders {
    private final ValueDirectory directory;
    private final long marker;
    private final Consumer<StorageCorruptionException> onDamage;
    private final Runnable onGarbage;

    // Guarded by this
    private final Set<ValueReader> readers = new HashSet<>();
    private final List<Obsolete> obsolete = new ArrayList<>();
    private long epoch;
    private boolean closed;
    private boolean discarded;

    /** A retired file. Readers that were opened after {@code epoch} cannot reach it. */
    private record Obsolete(ValueFile file, long epoch) {}

    /** @param onGarbage called when {@link #deleteUnused} may have work */
    ValueReaders(
            ValueDirectory directory, long marker, Consumer<StorageCorruptionException> onDamage, Runnable onGarbage) {
        this.directory = directory;
        this.marker = marker;
        this.onDamage = onDamage;
        this.onGarbage = onGarbage;
    }

    /** Opens a reader that needs no file with a number above {@code lastFile}. */
    synchronized ValueReader open(int lastFile) {
        ValueReader reader = new ValueReader(this, directory, marker, epoch, lastFile);
        readers.add(reader);
        return reader;
    }

    /**
     * Reports damage and returns the exception to throw. Nothing is reported if the reader was closed during the read,
     * because its files may have been deleted.
     */
    StorageException report(ValueReader reader, StorageCorruptionException damage) {
        synchronized (this) {
            if (!readers.contains(reader)) {
                return new StorageException("the snapshot is closed", null);
            }
        }
        onDamage.accept(damage);
        return damage;
    }

    void release(ValueReader reader) {
        boolean hasGarbage;
        synchronized (this) {
            if (!readers.remove(reader)) {
                return;
            }
            hasGarbage = !obsolete.isEmpty();
            finishClose();
        }
        if (hasGarbage) {
            onGarbage.run();
        }
    }

    /** Registers files that the last commit does not refer to, for deletion. */
    void retire(List<ValueFile> files) {
        if (files.isEmpty()) {
            return;
        }
        synchronized (this) {
            files.forEach(file -> obsolete.add(new Obsolete(file, epoch)));
            epoch++;
        }
        onGarbage.run();
    }

    void deleteUnused() throws IOException {
        List<Obsolete> unused;
        synchronized (this) {
            unused = obsolete.stream().filter(file -> !isPinned(file)).toList();
        }
        for (Obsolete file : unused) {
            directory.delete(file.file().number());
            synchronized (this) {
                obsolete.remove(file);
            }
        }
    }

    private boolean isPinned(Obsolete file) {
        return readers.stream().anyMatch(reader -> reader.mayRead(file.file(), file.epoch()));
    }

    synchronized long obsoleteBytes() {
        return obsolete.stream().mapToLong(file -> file.file().bytes()).sum();
    }

    synchronized long pinnedBytes() {
        return obsolete.stream()
                .filter(this::isPinned)
                .mapToLong(file -> file.file().bytes())
                .sum();
    }

    /** Closes the files when the last reader has finished, and then deletes them if {@code discard} is set. */
    synchronized void close(boolean discard) {
        closed = true;
        discarded |= discard;
        finishClose();
    }

    private void finishClose() {
        if (closed && readers.isEmpty()) {
            directory.close();
            if (discarded) {
                directory.deleteAll();
            }
        }
    }
}
