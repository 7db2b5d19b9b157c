package io.kvorum.utl.archive;

import io.kvorum.archive.format.ArchiveException;
import io.kvorum.server.offline.MemberFiles.FirstState;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.state.ReplicatedState;
import java.io.IOException;

/** The state of a new member, which is filled from the archive. */
record ReplayedState(Task task) implements FirstState {
    interface Task {
        /** As {@link FirstState#fill}. */
        ReplicatedState fill(StorageBackend storage, Membership founders) throws IOException;
    }

    @Override
    public ReplicatedState fill(StorageBackend storage, Membership founders) {
        try {
            return task.fill(storage, founders);
        } catch (IOException failure) {
            throw new ComponentException(ArchiveException.describe(failure), failure);
        }
    }
}
