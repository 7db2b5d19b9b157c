package io.kvorum.archive.format;

import io.kvorum.archive.format.ArchiveObject.Kind;
import io.kvorum.archive.store.ObjectStore;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.StateHash;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads an archive, which may be growing. Listing needs no key. Any thread; all methods block.
 *
 * @param store remains the caller's to close
 * @param key null if the archive is not encrypted
 */
public record Archive(ObjectStore store, @Nullable ArchiveKey key) {
    /** All timelines, oldest first. */
    public List<Timeline> timelines() throws IOException {
        return store.list(Timeline.MARKERS, "").stream()
                .flatMap(marker -> Timeline.parse(marker.name()).stream())
                .toList();
    }

    /** Lists the objects of a timeline. */
    public Inventory inventory(Timeline timeline) throws IOException {
        // The log is listed last, because the other objects are written after the entries that they include.
        List<ArchiveObject> hashes = list(timeline, Kind.HASH, 0);
        List<ArchiveObject> bases = list(timeline, Kind.BASE, 0);
        return new Inventory(timeline, bases, list(timeline, Kind.LOG, 0), hashes);
    }

    /** Lists the objects of all timelines, oldest first. */
    public List<Inventory> inventories() throws IOException {
        List<Inventory> all = new ArrayList<>();
        for (Timeline timeline : timelines()) {
            all.add(inventory(timeline));
        }
        return all;
    }

    /** Lists the objects of one kind that end after an index, ordered by their last index. */
    public List<ArchiveObject> list(Timeline timeline, Kind kind, long afterIndex) throws IOException {
        String prefix = timeline.prefix(kind);
        return store.list(prefix, ArchiveObject.bound(prefix, afterIndex + 1)).stream()
                .flatMap(listed -> ArchiveObject.parse(prefix, listed).stream())
                .toList();
    }

    /**
     * Checks that a timeline was written with this key, or like this archive without one.
     *
     * @throws ArchiveException if it was not
     */
    public void checkKey(Timeline timeline) throws IOException {
        open(timeline.marker()).close();
    }

    /** Opens a base snapshot, in the format that members send to each other. Only verified bytes are returned. */
    public InputStream readBase(ArchiveObject base) throws IOException {
        return open(base.name());
    }

    public StateHash readHash(ArchiveObject hash) throws IOException {
        try (DataInputStream in = open(hash.name())) {
            return new StateHash(in.readInt(), in.readLong());
        }
    }

    /** Reads the entries after a position. */
    public LogReader readLog(Timeline timeline, ExportPosition after) {
        return new LogReader(this, timeline, after);
    }

    DataInputStream open(String name) throws IOException {
        InputStream in = store.get(name);
        try {
            return new DataInputStream(new FrameInput(name, Envelope.read(name, in, key), in));
        } catch (IOException | RuntimeException failure) {
            in.close();
            throw failure;
        }
    }
}
