package io.kvorum.spi.consensus;

import io.kvorum.spi.Experimental;

/**
 * How far a member has synced its log. The server considers the member stalled if {@code synced} stays unchanged and below
 * {@code requested} for some election timeouts. Both use one unit of the algorithm's choice, such as entries or batches.
 * Experimental until a third-party consensus plug-in uses it.
 *
 * @param requested the position up to which a sync is needed
 * @param synced the position up to which the log is durable
 * @param lacksSpace whether the log's disk is full or nearly so
 */
@Experimental
public record LogProgress(long requested, long synced, boolean lacksSpace) {
    /** No sync is pending, or the member has no log of its own. */
    public static final LogProgress IDLE = new LogProgress(0, 0, false);
}
