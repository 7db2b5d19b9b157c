package io.kvorum.journal.store;

import io.kvorum.spi.Bytes;

/**
 * A complete snapshot.
 *
 * @param epoch the epoch of the leader that stored it; two leaders may encode the same state differently
 * @param index the last entry that it includes
 * @param description its metadata, opaque to the journal
 */
public record StoredSnapshot(long epoch, long index, Bytes description) {}
