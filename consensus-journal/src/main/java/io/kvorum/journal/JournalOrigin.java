package io.kvorum.journal;

import io.kvorum.journal.store.Head;
import io.kvorum.journal.store.Journal;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.consensus.AppliedState;

/** Keeps a restore from continuing the journal of another history. Entries come from the database, so no peer can refuse them. */
final class JournalOrigin {
    private JournalOrigin() {}

    /**
     * A restore records its origin among the removed members, so every later membership of the same history includes those.
     *
     * @throws ComponentException if the existing journal did not begin with the restored state
     */
    static void require(AppliedState restored, Journal journal, Head head) {
        boolean same = journal.newestSnapshot()
                .map(snapshot -> SnapshotDescription.decode(snapshot.description())
                        .meta()
                        .membership()
                        .removed()
                        .containsAll(restored.membership().removed()))
                .orElse(head.first() == restored.index() + 1);
        if (!same) {
            throw new ComponentException(
                    "the journal did not begin with this backup, so a member that is restored from it"
                            + " cannot continue the journal. To keep the journal's data, start this member with an empty data"
                            + " directory. To keep the backup's data, stop all members, and restore it on every one with a"
                            + " database that has no journal");
        }
    }
}
