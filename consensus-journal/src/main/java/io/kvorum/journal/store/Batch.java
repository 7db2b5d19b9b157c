package io.kvorum.journal.store;

import io.kvorum.spi.Bytes;

/**
 * Entries that were appended together.
 *
 * <p>A leader never appends two different entries at one index. So two journals that have an entry with the same index and the same
 * {@linkplain Head#token fencing token} are identical up to that entry.
 *
 * @param epoch the epoch in which they were appended
 * @param first index of the first entry
 * @param last index of the last entry
 * @param content the encoded entries, opaque to the journal
 * @param token the fencing token of the leader that appended them; 0 if it had none
 * @param previousToken in a batch that was read: the token of the preceding batch, even if that was released; 0 if unknown. Ignored by
 *     {@link Journal#append}
 */
public record Batch(long epoch, long first, long last, Bytes content, long token, long previousToken) {}
