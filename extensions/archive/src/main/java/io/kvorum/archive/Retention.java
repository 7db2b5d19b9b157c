package io.kvorum.archive;

import io.kvorum.archive.format.ArchiveObject;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.format.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Selects what to delete from an archive: whole chains, oldest first. */
record Retention(Duration maxAge, long maxBytes) {
    /**
     * A base snapshot, and the objects that are useless without it.
     *
     * @param objects in the order of deletion
     * @param endMilliseconds the latest time that only this chain can restore
     * @param isLast whether the timeline ends with it
     */
    record Chain(Timeline timeline, List<ArchiveObject> objects, long endMilliseconds, boolean isLast) {}

    /** Spares the last chain of the writer's timeline, and that of the latest timeline, in case the writer has been deposed. */
    List<Chain> expired(List<Inventory> all, Timeline own, long nowMilliseconds) {
        Timeline latest = Inventory.latest(all).map(Inventory::timeline).orElse(own);
        List<Chain> candidates = all.stream()
                .flatMap(timeline -> chains(timeline).stream())
                // A later timeline belongs to a later leader, which may still be uploading its first snapshot.
                .filter(chain -> chain.timeline.number() < own.number()
                        || chain.timeline.equals(own)
                        || isOld(chain, nowMilliseconds))
                .filter(chain -> !(chain.isLast && (chain.timeline.equals(own) || chain.timeline.equals(latest))))
                .sorted(Comparator.comparingLong(Chain::endMilliseconds))
                .toList();
        long bytes = all.stream().mapToLong(Inventory::bytes).sum();
        List<Chain> expired = new ArrayList<>();
        for (Chain chain : candidates) {
            if (bytes <= maxBytes && !isOld(chain, nowMilliseconds)) {
                break;
            }
            expired.add(chain);
            bytes -= chain.objects.stream().mapToLong(ArchiveObject::bytes).sum();
        }
        return expired;
    }

    private boolean isOld(Chain chain, long nowMilliseconds) {
        return nowMilliseconds - chain.endMilliseconds > maxAge.toMillis();
    }

    private static List<Chain> chains(Inventory timeline) {
        List<Chain> chains = new ArrayList<>();
        List<ArchiveObject> rest = timeline.objects().toList();
        for (ArchiveObject next : timeline.bases().stream().skip(1).toList()) {
            List<ArchiveObject> needed = Stream.concat(
                            Stream.concat(timeline.bases().stream(), timeline.hashes().stream())
                                    .filter(object -> object.last() >= next.last()),
                            timeline.segments().stream().filter(segment -> segment.last() > next.last()))
                    .toList();
            List<ArchiveObject> obsolete = new ArrayList<>(rest);
            obsolete.removeAll(Set.copyOf(needed));
            chains.add(new Chain(timeline.timeline(), obsolete, next.position().wallMilliseconds(), false));
            rest = needed;
        }
        chains.add(new Chain(timeline.timeline(), rest, timeline.endMilliseconds(), true));
        return chains;
    }
}
