package io.kvorum.spi.export;

/**
 * Why an exporter receives a snapshot. Only a {@link #REQUESTED} snapshot follows the delivered entries without a gap.
 */
public enum SnapshotReason {
    /** The exporter has no position. */
    NEW,
    /**
     * The entries after the exporter's position are no longer retained. The position is too old for the server to verify that it belongs
     * to this cluster's history, but nothing contradicts that.
     */
    GAP,
    /**
     * The exporter's position is not in this cluster's history. The cluster was restored or recreated, and may repeat indexes and
     * revisions that the destination already has.
     */
    DIVERGED,
    /** The exporter called {@link ExportSession#requestSnapshot}. All entries up to the snapshot's position have been delivered. */
    REQUESTED
}
