package io.kvorum.archive.format;

import io.kvorum.spi.export.ExportPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The objects of a timeline at one moment, each kind ordered by last index. Segments may overlap. */
public record Inventory(
        Timeline timeline, List<ArchiveObject> bases, List<ArchiveObject> segments, List<ArchiveObject> hashes) {

    /** Of the timelines that have a base snapshot, the one that was written last. */
    public static Optional<Inventory> latest(List<Inventory> all) {
        return all.stream()
                .filter(Inventory::isRecoverable)
                .max(Comparator.comparingLong(Inventory::endMilliseconds)
                        .thenComparingInt(inventory -> inventory.timeline.number()));
    }

    /** The fewest segments that contain the entries after an index, up to the first missing entry. */
    public static List<ArchiveObject> chain(List<ArchiveObject> segments, long afterIndex) {
        List<ArchiveObject> byFirst = segments.stream()
                .sorted(Comparator.comparingLong(ArchiveObject::first))
                .toList();
        List<ArchiveObject> chain = new ArrayList<>();
        long reached = afterIndex;
        int next = 0;
        while (true) {
            ArchiveObject best = null;
            for (; next < byFirst.size() && byFirst.get(next).first() <= reached + 1; next++) {
                if (byFirst.get(next).last() > (best == null ? reached : best.last())) {
                    best = byFirst.get(next);
                }
            }
            if (best == null) {
                return chain;
            }
            chain.add(best);
            reached = best.last();
        }
    }

    /** False until the first base snapshot is complete. The methods that return a base or a position require it. */
    public boolean isRecoverable() {
        return !bases.isEmpty();
    }

    public ArchiveObject newestBase() {
        return bases.get(bases.size() - 1);
    }

    /** The earliest position that can be restored. */
    public ExportPosition start() {
        return bases.get(0).position();
    }

    /** The latest position that can be restored, if no object is damaged. */
    public ExportPosition end() {
        List<ArchiveObject> chain = chain(segments, newestBase().last());
        return (chain.isEmpty() ? newestBase() : chain.get(chain.size() - 1)).position();
    }

    /** The latest position of any object. It is after {@link #end} if a segment is missing. */
    public ExportPosition newest() {
        return objects()
                .max(Comparator.comparingLong(ArchiveObject::last))
                .orElseThrow()
                .position();
    }

    /** When {@link #start} was the cluster's state. A restored state carries the time of the original until the next command. */
    public long startMilliseconds() {
        return Math.max(timeline.createdMilliseconds(), start().wallMilliseconds());
    }

    /** When the timeline last changed. */
    public long endMilliseconds() {
        return objects()
                .mapToLong(object -> object.position().wallMilliseconds())
                .reduce(timeline.createdMilliseconds(), Math::max);
    }

    /** Bases first, which is the order for deleting them: a base is never left without its log. */
    public Stream<ArchiveObject> objects() {
        return Stream.of(bases, hashes, segments).flatMap(List::stream);
    }

    public long bytes() {
        return objects().mapToLong(ArchiveObject::bytes).sum();
    }
}
