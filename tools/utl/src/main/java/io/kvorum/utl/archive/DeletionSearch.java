package io.kvorum.utl.archive;

import com.google.protobuf.ByteString;
import io.kvorum.archive.format.ArchiveObject;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.recovery.Replay;
import io.kvorum.archive.recovery.Target;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.state.ReplicatedState;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Finds recent deletions in an archive. It searches backwards from base snapshot to base snapshot, because they are usually recent. */
final class DeletionSearch {
    private DeletionSearch() {}

    /**
     * Reports, in order, the deletions of matching keys after the newest base snapshot that is followed by any.
     *
     * @param state overwritten by the replay
     * @return whether there was a deletion
     */
    static boolean run(
            OpenArchive archive,
            Inventory timeline,
            ReplicatedState state,
            Predicate<ByteString> keys,
            Consumer<ExportPosition> deletions)
            throws IOException {
        AtomicBoolean found = new AtomicBoolean();
        List<ArchiveObject> bases = timeline.bases();
        for (int i = bases.size() - 1; i >= 0 && !found.get(); i--) {
            try (ReplayProgress progress = new ReplayProgress(archive.invocation(), (entry, change) -> {
                if (change.isDeletion() && keys.test(change.key())) {
                    found.set(true);
                    deletions.accept(entry.position());
                }
            })) {
                Replay replay = new Replay(archive.archive(), timeline, state, progress);
                replay.load(bases.get(i));
                replay.advanceToNextBase(Target.LATEST);
            }
        }
        return found.get();
    }
}
