package io.kvorum.engine.snapshot;

import io.kvorum.spi.consensus.SnapshotSource;

/** A snapshot that can be read once its length is known. */
interface MeasuredSource extends SnapshotSource {
    /** Does a short part of the work of finding the length; returns false once it is complete. */
    boolean measure();
}
