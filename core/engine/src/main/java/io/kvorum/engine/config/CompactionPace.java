package io.kvorum.engine.config;

import java.time.Duration;
import java.util.Optional;

/**
 * How the history is compacted.
 *
 * @param batch revisions removed per step (R104)
 * @param pause between two steps
 * @param retention what automatic compaction leaves (R108)
 * @param reclaimRetention the history that stays when space runs short; empty without {@code --auto-reclaim}
 */
public record CompactionPace(
        int batch, Duration pause, HistoryRetention retention, Optional<Duration> reclaimRetention) {}
