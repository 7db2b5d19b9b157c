package io.kvorum.ctl.check;

import com.google.protobuf.ByteString;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Output;
import io.kvorum.cli.text.Quoted;
import io.kvorum.client.keys.KeyPrefix;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.session.DeletionHistory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Finds the extra keys of a mirror's destination that the source's history shows as deleted. It searches once for each batch of keys. */
final class DeletedKeys {
    private static final long BATCH_BYTES = 16 << 20;
    private static final int ENTRY_BYTES = 150;
    private static final Duration SILENCE_MAX = Duration.ofSeconds(30);

    private final DeletionHistory history;
    private final long revision;

    /** The destination's keys, by their names at the source. */
    private final Map<ByteString, ByteString> batch = new HashMap<>();

    private long batchBytes;
    private long deleted;
    private ByteString first = ByteString.EMPTY;
    private boolean isHistoryComplete = true;

    /** @param revision at which the source lacks the keys */
    DeletedKeys(Server source, ByteString prefix, long revision) {
        this.history = new DeletionHistory(source, new KeyPrefix(prefix), Server.UNLIMITED, SILENCE_MAX);
        this.revision = revision;
    }

    void add(ByteString atSource, ByteString atDestination) {
        batch.put(atSource, atDestination);
        batchBytes += (long) ENTRY_BYTES + atSource.size() + atDestination.size();
        if (batchBytes >= BATCH_BYTES) {
            search();
        }
    }

    /** Fails if one of the keys was deleted, and warns if the history cannot tell. */
    void requireNone(Output error) {
        if (!batch.isEmpty()) {
            search();
        }
        if (deleted > 0) {
            throw new Failure(
                    Failure.ERROR,
                    "the destination has keys that were deleted at the source (" + deleted + ", the first is "
                            + Quoted.quote(first.toByteArray())
                            + "); nothing was written. Delete them at the destination,"
                            + " or run kvorumctl make-mirror with --extra-keys=delete or --extra-keys=keep");
        }
        if (!isHistoryComplete) {
            error.line(
                    "Warning: the destination has keys that the source lacks, and they are kept. The source's history"
                            + " is incomplete, so they may have been deleted there");
        }
    }

    private void search() {
        DeletionHistory.Result<Map<ByteString, ByteString>> result =
                history.search(revision, batch, (keys, deletion) -> {
                    ByteString copy = keys.remove(deletion.getKey());
                    if (copy != null && deleted++ == 0) {
                        first = copy;
                    }
                    return keys;
                });
        isHistoryComplete &= result.reachedEnd() && result.compactRevision() == 0;
        batch.clear();
        batchBytes = 0;
    }
}
