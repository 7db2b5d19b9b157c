package io.kvorum.engine.watch.event;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.EncodedEvents;
import io.kvorum.api.answer.Events;
import io.kvorum.state.mvcc.History;
import io.kvorum.state.mvcc.key.Change;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.ArrayList;
import java.util.List;

/**
 * The events of one revision in wire form. Each is encoded when somebody first wants it and at most once with and once
 * without the pair before; so are the blocks that many intervals share: a single event, and the revision as a whole. One
 * thread.
 */
public final class RevisionEncoder {
    /** A few changes can have previous values of any size, so no more are loaded once they reach this. */
    private static final long PREVIOUS_BYTES_MAX = RevisionChanges.BYTES_MAX;

    private final RevisionChanges revision;
    private final History history;
    private final ByteString[][] events = new ByteString[2][];
    private final EncodedEvents[][] singles = new EncodedEvents[2][];
    private final EncodedEvents[] wholes = new EncodedEvents[EventForm.COUNT];
    private byte[][] keys;
    private long previousBytes;

    public RevisionEncoder(RevisionChanges revision, History history) {
        this.revision = revision;
        this.history = history;
    }

    public long revision() {
        return revision.revision();
    }

    public int count() {
        return revision.changes().size();
    }

    public Change change(int index) {
        return revision.changes().get(index);
    }

    public byte[] key(int index) {
        if (keys == null) {
            keys = new byte[count()][];
        }
        if (keys[index] == null) {
            keys[index] = change(index).key().toByteArray();
        }
        return keys[index];
    }

    /** One event; may read the pair before from the disk. Null if that is needed, and too many have been read. */
    public ByteString event(int index, boolean withPrevious) {
        int column = withPrevious ? 1 : 0;
        if (events[column] == null) {
            events[column] = new ByteString[count()];
        }
        ByteString event = events[column][index];
        if (event == null) {
            Change change = change(index);
            if (withPrevious && !change.created() && previousBytes >= PREVIOUS_BYTES_MAX) {
                return null;
            }
            ByteString previous = withPrevious ? previous(history, change, revision()) : null;
            previousBytes += previous == null ? 0 : previous.size();
            event = encode(change, revision(), previous);
            events[column][index] = event;
        }
        return event;
    }

    /** The pair before a change, or null (R174). May block for the disk. */
    public static ByteString previous(History history, Change change, long revision) {
        return change.created() ? null : history.rowAt(change.key(), revision - 1);
    }

    /** @param previous null for none */
    public static ByteString encode(Change change, long revision, ByteString previous) {
        return change.isDeletion()
                ? Events.delete(change.key(), revision, previous)
                : Events.put(change.row(), previous);
    }

    /**
     * The block for a watcher; null if one of its events is.
     *
     * @param matches places of the changes in its interval, ascending
     * @param matchCount how many of them count
     */
    public EncodedEvents block(int[] matches, int matchCount, int form) {
        if (matchCount == 1) {
            return EventForm.drops(form, change(matches[0]))
                    ? EncodedEvents.NONE
                    : single(matches[0], EventForm.withPrevious(form));
        }
        boolean whole = matchCount == count();
        if (whole && wholes[form] != null) {
            return wholes[form];
        }
        List<ByteString> kept = new ArrayList<>(matchCount);
        for (int i = 0; i < matchCount; i++) {
            if (!EventForm.drops(form, change(matches[i]))) {
                ByteString event = event(matches[i], EventForm.withPrevious(form));
                if (event == null) {
                    return null;
                }
                kept.add(event);
            }
        }
        EncodedEvents block = EncodedEvents.of(kept);
        if (whole) {
            wholes[form] = block;
        }
        return block;
    }

    private EncodedEvents single(int index, boolean withPrevious) {
        int column = withPrevious ? 1 : 0;
        if (singles[column] == null) {
            singles[column] = new EncodedEvents[count()];
        }
        if (singles[column][index] == null) {
            ByteString event = event(index, withPrevious);
            singles[column][index] = event == null ? null : EncodedEvents.of(List.of(event));
        }
        return singles[column][index];
    }
}
