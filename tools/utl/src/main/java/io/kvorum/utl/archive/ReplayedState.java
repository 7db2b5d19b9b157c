package io.kvorum.utl.archive;

import io.kvorum.archive.format.ArchiveException;
import io.kvorum.server.offline.MemberFiles.FirstState;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.state.OfflineStorage;
import io.kvorum.state.ReplicatedState;
import io.kvorum.utl.member.NoRows;
import java.io.IOException;

/** The state of a new member, which starts empty and is filled from the archive. */
record ReplayedState(Task task) implements FirstState {
    interface Task {
        void fill(ReplicatedState state, Membership founders) throws IOException;
    }

    @Override
    public SortedRows rows(Membership founders) {
        return new NoRows();
    }

    @Override
    public void complete(OfflineStorage storage, Membership founders) {
        try {
            task.fill(storage.openState(), founders);
        } catch (IOException failure) {
            throw new ComponentException(ArchiveException.describe(failure), failure);
        }
    }
}
