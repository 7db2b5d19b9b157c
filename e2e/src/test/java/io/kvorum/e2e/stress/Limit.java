package io.kvorum.e2e.stress;

import java.util.List;

/**
 * The limit that a seed presses on. {@code TIMEOUTS} makes clients give up and retry. {@code UPKEEP} has room, but keeps compacting,
 * defragmenting and catching up.
 */
enum Limit {
    QUOTA,
    STATE_MEMORY,
    DISK,
    CLIENT_MEMORY,
    TIMEOUTS,
    UPKEEP;

    /** Consecutive seeds take turns, so that a short run tries every limit. */
    static Limit of(long seed) {
        List<Limit> turns =
                List.of(QUOTA, UPKEEP, CLIENT_MEMORY, DISK, UPKEEP, TIMEOUTS, QUOTA, DISK, CLIENT_MEMORY, STATE_MEMORY);
        return turns.get(Math.floorMod(seed, turns.size()));
    }

    boolean isSpace() {
        return this == QUOTA || this == STATE_MEMORY || this == DISK;
    }

    /** Whether the writers pause between their requests. */
    boolean isPaced() {
        return this == UPKEEP || this == TIMEOUTS;
    }

    /** Whether a member's metrics show that it is at this limit. The clients count timeouts. */
    boolean isShownBy(Members.Metrics now) {
        return switch (this) {
            case QUOTA ->
                now.of("etcd_mvcc_db_total_size_in_use_in_bytes") > 0.7 * now.of("etcd_server_quota_backend_bytes");
            case STATE_MEMORY -> now.of("kvorum_state_memory_bytes") > 0.97 * now.of("kvorum_state_memory_limit_bytes");
            case DISK -> now.of("kvorum_storage_lacks_space") + now.of("kvorum_raft_log_lacks_space") > 0;
            case CLIENT_MEMORY ->
                now.of("kvorum_client_memory_waiting") + now.of("kvorum_client_memory_refused_total") > 0;
            case UPKEEP -> now.of("etcd_disk_backend_defrag_duration_seconds_count") > 0;
            case TIMEOUTS -> false;
        };
    }
}
