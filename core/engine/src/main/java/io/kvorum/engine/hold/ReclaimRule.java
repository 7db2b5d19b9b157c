package io.kvorum.engine.hold;

import io.kvorum.engine.hold.HistoryTimeline.Sample;
import io.kvorum.engine.hold.Holds.Resource;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when a member with {@code --auto-reclaim} compacts, and when it disarms its alarm. A limit is short when less than a quarter is
 * free, or less than the writers have used in about five seconds. The member then removes at least a third of its history, and measures
 * again, because only the storage knows what that frees. No I/O and no clock; one thread.
 */
final class ReclaimRule {
    private static final double WINDOW_SECONDS = 5;

    /** No limit grows by more than this multiple of the written rows. Any further loss of room is not due to the writers. */
    private static final int AMPLIFICATION_MAX = 8;

    private static final long DISARM_DELAY_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long SMALL_GAIN_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    /**
     * One limit, in bytes.
     *
     * @param disarmRoom the room without which the alarm stays
     * @param settled whether the measurement shows the effect of all compactions so far
     */
    record Usage(Resource resource, long free, long limit, double margin, long disarmRoom, boolean settled) {}

    /** The oldest and newest readable revisions, the live keys, the size, and the bytes written since the start. */
    record Store(long oldest, long revision, long keys, long bytes, long written) {}

    /** @param alarmed whether this member's own NOSPACE alarm is active */
    record Reading(long nanos, Store store, List<Usage> limits, boolean alarmed) {}

    sealed interface Decision {}

    /** @param kept the least age of the oldest history that remains */
    record Compact(Usage cause, long revision, Duration kept) implements Decision {}

    record Disarm() implements Decision {}

    /** No compaction would help, because of live data, or else because the history is younger than the retention. */
    record Stuck(Usage cause, boolean liveData) implements Decision {}

    private final long retentionNanos;
    private final HistoryTimeline timeline;

    /** The recent loss of room, and the recently written bytes; both decay over the window. */
    private final Map<Resource, Double> lost = new EnumMap<>(Resource.class);

    private double written;
    private Reading last;
    private long lastWithoutRoom;
    private long lastCompaction;

    ReclaimRule(Duration retention, Reading first) {
        Store store = first.store();
        retentionNanos = retention.toNanos();
        timeline = new HistoryTimeline(first.nanos(), store.oldest(), store.revision(), store.bytes());
        last = first;
        lastWithoutRoom = first.nanos();
        lastCompaction = first.nanos() - SMALL_GAIN_PAUSE_NANOS;
    }

    /** Takes the next measurement, which has the same limits in the same order, and returns what is due. */
    Optional<Decision> decide(Reading now) {
        observe(now);
        if (now.nanos() - lastWithoutRoom >= DISARM_DELAY_NANOS) {
            return Optional.of(new Disarm());
        }
        return now.limits().stream()
                .filter(usage -> shortfall(usage) > 0)
                .flatMap(usage -> relieve(usage).stream())
                .min(Comparator.comparing(decision -> decision instanceof Stuck));
    }

    private void observe(Reading now) {
        Store before = last.store();
        long bytes = now.store().written() - before.written();
        double deleted = (double) Math.max(0, before.keys() - now.store().keys()) / Math.max(1, before.keys());
        timeline.add(now.nanos(), now.store().revision(), bytes + deleted * before.bytes());
        double decay = StrictMath.exp((last.nanos() - now.nanos()) / 1e9 / WINDOW_SECONDS);
        written = written * decay + bytes;
        for (int i = 0; i < now.limits().size(); i++) {
            Usage usage = now.limits().get(i);
            double loss = Math.max(0, last.limits().get(i).free() - usage.free());
            lost.merge(usage.resource(), loss, (earlier, added) -> earlier * decay + added);
            if (!now.alarmed() || usage.free() < usage.disarmRoom()) {
                lastWithoutRoom = now.nanos();
            }
        }
        if (now.store().oldest() > before.oldest()) {
            lastCompaction = now.nanos();
        }
        last = now;
    }

    private Optional<Decision> relieve(Usage usage) {
        // A watcher can delay a removal for longer than fast writers take to use what it will free.
        boolean urgent = demand(usage) > Math.max(usage.margin(), usage.free() * WINDOW_SECONDS) && !last.alarmed();
        boolean blocking = usage.free() <= 0 || (last.alarmed() && usage.free() < usage.disarmRoom());
        List<Sample> history = timeline.after(last.store().oldest());
        double all = history.isEmpty() ? 0 : history.get(history.size() - 1).bytes();
        // The less room is left, the smaller the gain that is worth a compaction.
        boolean justCompacted = last.nanos() - lastCompaction < SMALL_GAIN_PAUSE_NANOS;
        double gainMin = Math.max(blocking ? 0 : usage.free() / 4.0, justCompacted ? usage.limit() / 64.0 : 0);
        double wanted = Math.max(Math.max(gainMin, shortfall(usage)), all / 3);
        Optional<Sample> target = history.stream()
                .filter(sample -> last.nanos() - sample.nanos() >= retentionNanos && sample.bytes() >= gainMin)
                .reduce((older, newer) -> older.bytes() >= wanted ? older : newer);
        if (target.isPresent() && (usage.settled() || urgent)) {
            Duration kept = Duration.ofNanos(last.nanos() - target.get().nanos());
            return Optional.of(new Compact(usage, target.get().revision(), kept));
        }
        // The estimate of the history can be low, so it must be far from covering the shortage.
        boolean liveData = 4 * all < usage.limit() / 4.0 - usage.free();
        // An idle member that still has room would otherwise warn forever.
        boolean matters = blocking || (liveData && written >= 1);
        return usage.settled() && matters ? Optional.of(new Stuck(usage, liveData)) : Optional.empty();
    }

    private double shortfall(Usage usage) {
        return Math.max(Math.max(usage.limit() / 4.0, usage.margin()), demand(usage)) - usage.free();
    }

    private double demand(Usage usage) {
        return Math.min(lost.getOrDefault(usage.resource(), 0.0), written * AMPLIFICATION_MAX);
    }
}
