package io.kvorum.engine.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.kvorum.api.answer.EncodedEvents;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.state.mvcc.History;
import io.kvorum.state.mvcc.key.PastChange;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Reads a watcher's events of one revision from the history, one previous value at a time. Created on the watch lane, run on the lane for
 * catching up, and then inspected on the watch lane again.
 */
final class LargeRead {
    /** Events are packed into blocks of this size as they are read, so that no copy of the whole is needed. */
    private static final int PART_BYTES = 256 << 10;

    private final History history;
    private final Interest interest;
    private final long revision;

    private final List<EncodedEvents> parts = new ArrayList<>();
    private final List<ByteString> unpacked = new ArrayList<>();
    private long unpackedBytes;
    private long bytes;
    private int nextChange;
    private boolean compacted;

    LargeRead(History history, Watcher watcher) {
        this.history = history;
        this.interest = Interest.of(watcher);
        this.revision = watcher.next;
        this.nextChange = watcher.nextChange;
    }

    /** Whether the watcher needs the same events. */
    boolean serves(Watcher watcher) {
        return watcher.next == revision && Interest.of(watcher).equals(interest);
    }

    long revision() {
        return revision;
    }

    /** Returns the size of all events without keeping any, or a size above {@code bytesMax}. */
    long measure(long bytesMax) {
        long[] total = {0};
        visit(event -> {
            total[0] += sizeOf(event);
            return total[0] <= bytesMax;
        });
        return total[0];
    }

    /** Reads as many events as fit, but at least one. */
    void read(long bytesMax) {
        nextChange = visit(event -> {
            int size = sizeOf(event);
            if (bytes > 0 && bytes + size > bytesMax) {
                return false;
            }
            bytes += size;
            unpacked.add(event);
            unpackedBytes += size;
            if (unpackedBytes >= PART_BYTES) {
                pack();
            }
            return true;
        });
        pack();
    }

    private void pack() {
        parts.add(EncodedEvents.of(unpacked));
        unpacked.clear();
        unpackedBytes = 0;
    }

    private static int sizeOf(ByteString event) {
        return CodedOutputStream.computeBytesSize(WatchResponse.EVENTS_FIELD_NUMBER, event);
    }

    /** Returns the sub-revision of the first event that the visitor rejects, or {@link Watcher#NO_CHANGE}. */
    private int visit(Predicate<ByteString> visitor) {
        try {
            Iterator<PastChange> changes = interest.changes(history, revision, nextChange, revision);
            while (changes.hasNext()) {
                PastChange change = changes.next();
                if (!visitor.test(interest.event(history, change))) {
                    return change.sub();
                }
            }
        } catch (KvorumException failure) {
            if (!failure.is(ErrorCode.COMPACTED)) {
                throw failure;
            }
            compacted = true;
        }
        return Watcher.NO_CHANGE;
    }

    /** Whether a compaction has removed the revision, so that there is no result. */
    boolean isCompacted() {
        return compacted;
    }

    EncodedEvents events() {
        return EncodedEvents.concat(parts);
    }

    /** Where the events that were not read begin; {@link Watcher#NO_CHANGE} if there are none. */
    int nextChange() {
        return nextChange;
    }
}
