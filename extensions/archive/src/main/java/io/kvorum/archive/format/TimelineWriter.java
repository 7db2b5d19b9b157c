package io.kvorum.archive.format;

import io.kvorum.archive.format.ArchiveObject.Kind;
import io.kvorum.archive.store.ObjectStore;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.StateHash;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Writes the objects of one timeline. Any thread; all methods block.
 *
 * @param random cryptographically secure
 */
public record TimelineWriter(Archive archive, Timeline timeline, RandomGenerator random) {
    /** Creates a timeline, which has no base snapshot yet. */
    public static TimelineWriter create(Archive archive, long clusterId, long nowMilliseconds, RandomGenerator random)
            throws IOException {
        int newest =
                archive.timelines().stream().mapToInt(Timeline::number).max().orElse(0);
        Timeline timeline = new Timeline(newest + 1, random.nextInt(), clusterId, nowMilliseconds);
        TimelineWriter writer = new TimelineWriter(archive, timeline, random);
        writer.put(timeline.marker(), out -> {});
        return writer;
    }

    /** Removes a timeline from the list, after its objects were deleted. */
    public static void deleteMarker(Archive archive, Timeline timeline) throws IOException {
        archive.store().delete(timeline.marker());
    }

    public void writeBase(ExportPosition position, ObjectStore.Content snapshot) throws IOException {
        put(name(Kind.BASE, position.index(), position), snapshot::writeTo);
    }

    public void writeHash(ExportPosition position, StateHash hash) throws IOException {
        put(name(Kind.HASH, position.index(), position), out -> {
            out.writeInt(hash.version());
            out.writeLong(hash.value());
        });
    }

    /** Writes at least one entry. The entries follow {@code previous} without a gap. */
    public void writeSegment(ExportPosition previous, List<ArchivedEntry> entries) throws IOException {
        put(name(Kind.LOG, previous.index() + 1, entries.get(entries.size() - 1).position()), out -> {
            ArchivedEntry.write(previous, out);
            for (ArchivedEntry entry : entries) {
                entry.write(out);
            }
        });
    }

    /** Writes one segment with all entries from the start of {@code first} to the end of {@code last}. Deletes nothing. */
    public void writeMerged(ArchiveObject first, ArchiveObject last) throws IOException {
        ExportPosition previous;
        try (DataInputStream in = archive.open(first.name())) {
            previous = ArchivedEntry.readPosition(in);
        }
        put(name(Kind.LOG, first.first(), last.position()), out -> {
            ArchivedEntry.write(previous, out);
            try (LogReader log = archive.readLog(timeline, previous)) {
                while (log.position().index() < last.last()) {
                    ArchivedEntry entry = log.next();
                    if (entry == null) {
                        throw log.missing(last.last());
                    }
                    entry.write(out);
                }
                if (!log.position().equals(last.position())) {
                    throw new ArchiveException("object " + last.name() + " contradicts another segment; two copies of"
                            + " the cluster may have written to this archive");
                }
            }
        });
    }

    private String name(Kind kind, long first, ExportPosition end) {
        return ArchiveObject.name(timeline.prefix(kind), first, end);
    }

    private interface Fields {
        void writeTo(DataOutputStream out) throws IOException;
    }

    private void put(String name, Fields content) throws IOException {
        archive.store().put(name, out -> {
            FrameOutput frames = new FrameOutput(Envelope.create(name, archive.key(), random), out);
            content.writeTo(new DataOutputStream(frames));
            frames.finish();
        });
    }
}
