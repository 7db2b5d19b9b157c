package io.kvorum.client.keys;

import io.kvorum.api.etcdserverpb.Compare;

/** A condition that the cluster checks atomically with each write of {@link Keys#guardedBy}, such as that a lock is still held. */
@FunctionalInterface
public interface Fence {
    /** The comparison that must be true for a write to be applied. */
    Compare condition();

    /** The comparison for a view with this namespace, which is empty for none. By default, {@link #condition} applies to every view. */
    default Compare conditionIn(String namespace) {
        return condition();
    }
}
