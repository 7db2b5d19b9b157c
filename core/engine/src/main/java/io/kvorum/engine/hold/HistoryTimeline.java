package io.kvorum.engine.hold;

import io.kvorum.engine.hold.ReclaimRule.Reading;
import io.kvorum.state.mvcc.key.Change;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/** When this member first saw each revision, and how many rows a compaction there would remove. One thread. */
final class HistoryTimeline {
    /** Thinning makes a revision look younger by at most its age divided by this, so a century fits in the samples. */
    private static final int PRECISION = 32;

    private static final int SAMPLES_MAX = 2_048;

    /** A revision, a running count of the rows that are obsolete there, and its live keys. */
    record Sample(long nanos, long revision, long obsolete, long keys) {}

    private final TreeSet<Sample> samples = new TreeSet<>(Comparator.comparingLong(Sample::revision));
    private final long retentionNanos;
    private long rows;
    private boolean endsWithDeletions;

    HistoryTimeline(Duration retention) {
        retentionNanos = retention.toNanos();
    }

    /** The history that exists already counts as just written, and each revision as one obsolete row, if there are any. */
    void restart(Reading now, boolean hasObsolete) {
        samples.clear();
        endsWithDeletions = hasObsolete;
        for (int i = 0; i <= (hasObsolete ? PRECISION : 0); i++) {
            long back = (now.revision() - now.oldest()) * i / PRECISION;
            samples.add(new Sample(now.nanos(), now.revision() - back, obsolete(now) - back, now.keys()));
        }
    }

    void count(RevisionChanges revision) {
        rows += revision.changes().size();
        endsWithDeletions = revision.large() || revision.changes().stream().anyMatch(Change::isDeletion);
    }

    /** Only a compaction at a later revision removes those. */
    boolean mayEndWithDeletions() {
        return endsWithDeletions;
    }

    private long obsolete(Reading now) {
        return rows - now.keys() - (endsWithDeletions ? 1 : 0);
    }

    /** Adds the newest revision, unless it is known. */
    void add(Reading now) {
        samples.add(new Sample(now.nanos(), now.revision(), obsolete(now), now.keys()));
        if (samples.size() > SAMPLES_MAX) {
            Sample[] all = samples.toArray(Sample[]::new);
            Sample kept = all[PRECISION];
            for (int i = PRECISION + 1; i < all.length - 1; i++) {
                if (all[i + 1].nanos() - kept.nanos() > (now.nanos() - all[i + 1].nanos()) / PRECISION) {
                    kept = all[i];
                } else {
                    samples.remove(all[i]);
                }
            }
        }
    }

    /** The oldest compaction that removes a share of the obsolete rows beyond the retention; empty if there are none. */
    Optional<Sample> target(Reading now, double share) {
        Sample start = new Sample(0, now.oldest(), 0, 0);
        long base = Objects.requireNonNullElse(samples.floor(start), samples.first())
                .obsolete();
        return samples.tailSet(start, false).descendingSet().stream()
                .filter(sample -> now.nanos() - sample.nanos() >= retentionNanos && sample.obsolete() > base)
                .findFirst()
                .flatMap(all -> samples.tailSet(start, false).stream()
                        .filter(sample -> sample.obsolete() - base >= share * (all.obsolete() - base))
                        .findFirst());
    }
}
