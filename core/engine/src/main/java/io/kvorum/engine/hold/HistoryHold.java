package io.kvorum.engine.hold;

import io.kvorum.engine.admission.SpaceCheck;
import io.kvorum.engine.hold.Holds.Holder;
import io.kvorum.engine.hold.Holds.Resource;
import io.kvorum.state.mvcc.MvccStore;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The delay of one removal of compacted history. Only reading that history would tell its size, so it counts as nothing or as unknown.
 * One thread at a time.
 */
public final class HistoryHold {
    private final Holds holds;
    private final MvccStore store;
    private final SpaceCheck space;
    private final Map<Resource, YieldRule> rules = new EnumMap<>(Resource.class);
    private long examinedRevision = -1;
    private boolean freesSpace;

    HistoryHold(Holds holds, MvccStore store, SpaceCheck space) {
        this.holds = holds;
        this.store = store;
        this.space = space;
        for (Resource resource : Resource.values()) {
            rules.put(resource, new YieldRule());
        }
    }

    /**
     * Whether the removal may wait a little longer. Called periodically while watchers need the history, until it returns false.
     *
     * @param awaited whether a request waits for the removal
     */
    public boolean extend(boolean awaited) {
        // Later compactions wait behind the delayed one, so the latest decides what can be freed.
        long revision = store.compactRevision();
        if (!freesSpace && revision != examinedRevision) {
            examinedRevision = revision;
            freesSpace = store.memory().hasObsolete(revision);
        }
        space.suspendQuotaUntilRemoved(freesSpace ? revision : -1);
        long held = freesSpace ? Long.MAX_VALUE : 0;
        Optional<String> shortage = rules.entrySet().stream()
                .flatMap(rule ->
                        holds.shortage(rule.getKey(), rule.getValue(), held, awaited || holds.historyAwaited).stream())
                .findFirst();
        shortage.ifPresent(reason -> holds.report(Holder.WATCHER, reason));
        return shortage.isEmpty();
    }
}
