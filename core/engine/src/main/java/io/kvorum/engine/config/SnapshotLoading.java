package io.kvorum.engine.config;

import java.util.function.LongSupplier;

/**
 * How a member loads the snapshots that it receives.
 *
 * @param pipelined whether rows are loaded while they arrive. The loading lane and the sink's writer then wait for each other, so they
 *     need separate threads
 * @param usableBytes the free space on the storage's disk
 */
public record SnapshotLoading(boolean pipelined, LongSupplier usableBytes) {
    /** Keeps a snapshot in memory until it is complete, for runtimes with a single thread. */
    public static final SnapshotLoading BUFFERED = new SnapshotLoading(false, () -> Long.MAX_VALUE);
}
