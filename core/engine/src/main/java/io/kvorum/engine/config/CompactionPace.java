package io.kvorum.engine.config;

import java.time.Duration;

/**
 * How the history is compacted.
 *
 * @param batch revisions removed per step (R104)
 * @param pause between two steps
 * @param retention what automatic compaction leaves (R108)
 */
public record CompactionPace(int batch, Duration pause, HistoryRetention retention) {}
