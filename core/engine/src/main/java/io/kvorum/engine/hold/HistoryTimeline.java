package io.kvorum.engine.hold;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/** When this member first saw each revision, and an estimate of the bytes that a compaction there would free. One thread. */
final class HistoryTimeline {
    /** Thinning makes a revision look younger by at most its age divided by this, so a century fits in the samples. */
    private static final int PRECISION = 32;

    private static final int SAMPLES_MAX = 2_048;

    record Sample(long nanos, long revision, double bytes) {}

    private final TreeSet<Sample> samples = new TreeSet<>(Comparator.comparingLong(Sample::revision));

    /** The history that exists already counts as just written, and as evenly spread over its revisions. */
    HistoryTimeline(long nanos, long oldest, long revision, long bytes) {
        for (int i = PRECISION; i >= 0; i--) {
            samples.add(
                    new Sample(nanos, oldest + (revision - oldest) * i / PRECISION, (double) bytes * i / PRECISION));
        }
    }

    /** Adds the newest revision, unless it is known, with the bytes of the revisions since the last call. */
    void add(long nanos, long revision, double bytes) {
        samples.add(new Sample(nanos, revision, samples.last().bytes() + bytes));
        if (samples.size() > SAMPLES_MAX) {
            Sample[] all = samples.toArray(Sample[]::new);
            Sample kept = all[PRECISION];
            for (int i = PRECISION + 1; i < all.length - 1; i++) {
                if (all[i + 1].nanos() - kept.nanos() > (nanos - all[i + 1].nanos()) / PRECISION) {
                    kept = all[i];
                } else {
                    samples.remove(all[i]);
                }
            }
        }
    }

    /** The possible compactions after the given one, oldest first, each with the bytes that it would free. */
    List<Sample> after(long compacted) {
        Sample start = new Sample(0, compacted, 0);
        double base = Objects.requireNonNullElse(samples.floor(start), samples.first())
                .bytes();
        return samples.tailSet(start, false).stream()
                .map(sample -> new Sample(sample.nanos(), sample.revision(), sample.bytes() - base))
                .toList();
    }
}
