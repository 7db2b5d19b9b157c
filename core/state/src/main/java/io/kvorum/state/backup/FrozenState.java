package io.kvorum.state.backup;

import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.cluster.ClusterView;

/**
 * The state after one entry.
 *
 * @param rows what is stored; closed by whoever got this
 * @param at the entry
 * @param cluster members and alarms at that entry
 * @param users and roles at that entry
 * @param compactRevision newest compaction, -1 for none
 * @param finishedCompactRevision newest compaction that has removed all its rows, -1 for none
 */
public record FrozenState(
        StorageSnapshot rows,
        AppliedState at,
        ClusterView cluster,
        AuthView users,
        long compactRevision,
        long finishedCompactRevision) {}
