package io.kvorum.spi.export;

import io.kvorum.spi.consensus.CommittedEntry;
import java.util.List;

/**
 * A committed entry and its effect on the keys. Every entry is exported, including rejected requests and membership changes.
 *
 * @param position the position after this entry, with its time and revision
 * @param raw the entry as it is in the log. Applying these entries to a snapshot reproduces the cluster's state. Commands can contain
 *     password hashes
 * @param user the authenticated user who made the request; empty if there is none
 * @param changes the key changes in the order in which they were made, all at the position's revision; often empty. The list of a
 *     large deletion is {@linkplain StoredKeyChanges read on demand}, so iterate over it instead of copying it
 */
public record ExportedEntry(ExportPosition position, CommittedEntry raw, String user, List<KeyChange> changes) {
    public ExportedEntry {
        changes = changes instanceof StoredKeyChanges ? changes : List.copyOf(changes);
    }
}
