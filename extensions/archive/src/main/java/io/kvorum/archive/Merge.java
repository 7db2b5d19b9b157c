package io.kvorum.archive;

import io.kvorum.archive.format.ArchiveObject;
import io.kvorum.archive.format.Inventory;
import java.util.ArrayList;
import java.util.List;

/** A run of small segments that one larger segment replaces. Without merging, a busy cluster would add 345,600 objects a day. */
record Merge(List<ArchiveObject> segments) {
    /** A segment of this size or larger is never rewritten. */
    private static final long LARGE_BYTES = 1 << 20;

    private static final long MERGED_BYTES_MAX = 32 << 20;
    private static final int SEGMENTS_MIN = 16;

    /** A run ends at a base snapshot, so that retention can delete the log before it. */
    static List<Merge> plan(Inventory timeline) {
        List<Merge> merges = new ArrayList<>();
        List<ArchiveObject> bases = timeline.bases();
        for (int i = 0; i < bases.size(); i++) {
            long end = i + 1 < bases.size() ? bases.get(i + 1).last() : Long.MAX_VALUE;
            List<ArchiveObject> before = timeline.segments().stream()
                    .filter(segment -> segment.last() <= end)
                    .toList();
            plan(Inventory.chain(before, bases.get(i).last()), merges);
        }
        return merges;
    }

    private static void plan(List<ArchiveObject> chain, List<Merge> merges) {
        int start = 0;
        while (start < chain.size()) {
            int end = start;
            long bytes = 0;
            while (end < chain.size() && chain.get(end).bytes() < LARGE_BYTES && bytes < MERGED_BYTES_MAX) {
                bytes += chain.get(end++).bytes();
            }
            if (end - start >= SEGMENTS_MIN) {
                merges.add(new Merge(List.copyOf(chain.subList(start, end))));
            }
            start = Math.max(end, start + 1);
        }
    }

    /**
     * Whether the merged segment strictly contains another. Only those are deleted, so members that merge concurrently cannot delete each
     * other's results.
     */
    boolean replaces(ArchiveObject segment) {
        ArchiveObject first = segments.get(0);
        ArchiveObject last = segments.get(segments.size() - 1);
        return segment.first() >= first.first()
                && segment.last() <= last.last()
                && segment.last() - segment.first() < last.last() - first.first();
    }
}
