package io.kvorum.archive.recovery;

import io.kvorum.archive.format.ArchiveException;
import io.kvorum.archive.format.ArchivedEntry;
import io.kvorum.state.mvcc.key.Change;
import java.util.List;

/** Observes a {@link Replay} on its thread. An exception from a method aborts the replay. */
public interface ReplayListener {
    /** Part of a base snapshot was loaded. Counts uncompressed bytes. */
    default void loading(long bytes) {}

    /** A base snapshot is unusable, and the replay starts from the previous one. */
    default void skippedBase(ArchiveException problem) {}

    /** An entry was applied, and made these key changes. */
    default void applied(ArchivedEntry entry, List<Change> changes) {}
}
