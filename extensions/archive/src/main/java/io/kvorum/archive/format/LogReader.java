package io.kvorum.archive.format;

import io.kvorum.spi.export.ExportPosition;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Reads each entry of a timeline once and in order, while segments are being added and merged. At the end of the log, a call costs one
 * listing of the new objects. One thread; blocks.
 */
public final class LogReader implements AutoCloseable {
    private final Segments segments;
    private final Timeline timeline;
    private final Queue<ArchiveObject> chain = new ArrayDeque<>();
    private ExportPosition position;
    private @Nullable OpenSegment open;

    private record OpenSegment(ArchiveObject object, DataInputStream in) {}

    /** Where the segments come from. */
    interface Segments {
        /** The segments that end after an index. */
        List<ArchiveObject> list(long afterIndex) throws IOException;

        DataInputStream open(ArchiveObject segment) throws IOException;
    }

    LogReader(Segments segments, Timeline timeline, ExportPosition after) {
        this.segments = segments;
        this.timeline = timeline;
        this.position = after;
    }

    /** The position after the entry that was returned last. */
    public ExportPosition position() {
        return position;
    }

    /**
     * Returns the next entry, or null if the archive has none yet. May be called again after null or an exception.
     *
     * @throws ArchiveException if the entry is missing or damaged
     */
    public @Nullable ArchivedEntry next() throws IOException {
        try {
            if (open == null) {
                open = openNext();
            }
            return open == null ? null : read(open);
        } catch (IOException failure) {
            OpenSegment failed = open;
            close();
            throw failure instanceof EOFException && failed != null
                    ? ArchiveException.damaged(failed.object.name(), "it has fewer entries than its name says")
                    : failure;
        }
    }

    private ArchivedEntry read(OpenSegment segment) throws IOException {
        ArchivedEntry entry = ArchivedEntry.read(segment.object.name(), segment.in);
        if (entry.position().index() != position.index() + 1) {
            throw ArchiveException.damaged(segment.object.name(), "its entries are not consecutive");
        }
        if (entry.position().index() == segment.object.last()) {
            open = null;
            segment.in.close();
        }
        position = entry.position();
        return entry;
    }

    private @Nullable OpenSegment openNext() throws IOException {
        ArchiveObject vanished = null;
        while (!chain.isEmpty() || list()) {
            ArchiveObject object = chain.remove();
            OpenSegment segment;
            try {
                segment = new OpenSegment(object, segments.open(object));
            } catch (NoSuchFileException merged) {
                if (object.equals(vanished)) {
                    throw new ArchiveException("object " + object.name() + " is listed, but cannot be opened", merged);
                }
                vanished = object;
                chain.clear();
                continue;
            }
            open = segment;
            skipToPosition(segment);
            return segment;
        }
        return null;
    }

    private void skipToPosition(OpenSegment segment) throws IOException {
        ExportPosition before = ArchivedEntry.readPosition(segment.in);
        while (before.index() < position.index()) {
            before = ArchivedEntry.read(segment.object.name(), segment.in).position();
        }
        if (!before.equals(position)) {
            throw new ArchiveException("object " + segment.object.name() + " belongs to a different history than entry "
                    + position.index() + "; two copies of the cluster may have written to this archive");
        }
    }

    /** Lists twice before it reports a gap, because a listing during a merge can miss both the old segments and the new one. */
    private boolean list() throws IOException {
        List<ArchiveObject> later = List.of();
        for (int attempt = 0; attempt < 2; attempt++) {
            later = segments.list(position.index());
            chain.addAll(Inventory.chain(later, position.index()));
            if (later.isEmpty() || !chain.isEmpty()) {
                return !chain.isEmpty();
            }
        }
        throw missing(later.stream().mapToLong(ArchiveObject::first).min().orElseThrow() - 1);
    }

    /** The error for missing entries from the current position up to an index. */
    public ArchiveException missing(long lastIndex) {
        return new ArchiveException(timeline.missingSegment(position.index() + 1, lastIndex));
    }

    @Override
    public void close() throws IOException {
        OpenSegment segment = open;
        open = null;
        chain.clear();
        if (segment != null) {
            segment.in.close();
        }
    }
}
