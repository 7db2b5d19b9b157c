package io.kvorum.state.v2;

import io.kvorum.api.v2.ActionNames;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.StoreCounts;
import io.kvorum.api.v2pb.Action;
import io.kvorum.spi.runtime.Metrics;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** How often what was done to keys since the start of this member (V178, V179). Any thread. */
final class KeyCounts {
    private final Map<Action, Count> counts = new EnumMap<>(Action.class);

    KeyCounts(Metrics metrics) {
        for (Action action : Action.values()) {
            if (action != Action.UNRECOGNIZED) {
                counts.put(action, new Count(meter(metrics, action)));
            }
        }
    }

    private static Metrics.Counter meter(Metrics metrics, Action action) {
        return switch (action) {
            case GET ->
                metrics.counter(
                        "etcd_debugging_store_reads_total",
                        "Reads of v2 keys that this member has served.",
                        "action",
                        "get");
            case EXPIRE ->
                metrics.counter("etcd_debugging_store_expires_total", "Keys of the v2 API whose TTL ran out.");
            default ->
                metrics.counter(
                        "etcd_debugging_store_writes_total",
                        "Writes to v2 keys, by action.",
                        "action",
                        ActionNames.of(action));
        };
    }

    /** Counts a request that was answered. */
    void add(Action action, KeyAnswer answer) {
        Count count = counts.get(action);
        count.meter.increment();
        (answer instanceof KeyAnswer.Event ? count.successes : count.failures).increment();
    }

    /** @param waiting clients that wait now */
    StoreCounts now(long waiting) {
        Map<Action, StoreCounts.Outcomes> outcomes = new EnumMap<>(Action.class);
        counts.forEach((action, count) ->
                outcomes.put(action, new StoreCounts.Outcomes(count.successes.sum(), count.failures.sum())));
        return new StoreCounts(outcomes, waiting);
    }

    /** Of one action; a meter cannot be read. */
    private record Count(Metrics.Counter meter, LongAdder successes, LongAdder failures) {
        Count(Metrics.Counter meter) {
            this(meter, new LongAdder(), new LongAdder());
        }
    }
}
