package io.kvorum.engine.corruption;

import io.kvorum.state.mvcc.KeyHash;

/**
 * What a member says of its history.
 *
 * @param newestRevision that it had when it was asked
 */
record HashReport(KeyHash hash, long newestRevision) {
    /** Whether two members that have the same history must have the same hash here. */
    boolean isComparableTo(KeyHash other) {
        return hash.hashRevision() == other.hashRevision() && hash.compactRevision() == other.compactRevision();
    }
}
