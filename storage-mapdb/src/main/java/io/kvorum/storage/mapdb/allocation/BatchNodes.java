package io.kvorum.storage.mapdb.allocation;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.mapdb.Serializer;

/**
 * The tree nodes that the writer has used most recently within one batch. For each row, MapDB decodes every node from the root down, and
 * encodes the leaf again, although adjacent rows share those nodes. One thread at a time.
 *
 * <p>Only the latest update is held back, until another node is updated. Nodes therefore reach the store in MapDB's order, which
 * concurrent readers rely on, and only intermediate versions are skipped.
 */
final class BatchNodes {
    /** More than the depth of any tree. */
    private static final int NODES_MAX = 12;

    /** Writes a record to the store. */
    interface Writer {
        <R> void write(long recid, R record, Serializer<R> serializer);
    }

    private record Update<R>(long recid, R node, Serializer<R> serializer) {
        void writeTo(Writer writer) {
            writer.write(recid, node, serializer);
        }
    }

    private final Writer writer;

    // Most recently used first. No record has the ID 0.
    private final long[] recids = new long[NODES_MAX];
    private final @Nullable Object[] nodes = new Object[NODES_MAX];

    private @Nullable Update<?> held;

    BatchNodes(Writer writer) {
        this.writer = writer;
    }

    /** Returns the newest version of a node, or null if the store has it. */
    @Nullable
    Object get(long recid) {
        if (held != null && held.recid() == recid) {
            return held.node();
        }
        int place = placeOf(recid);
        Object node = recids[place] == recid ? nodes[place] : null;
        if (node != null) {
            remember(recid, node);
        }
        return node;
    }

    void remember(long recid, Object node) {
        int place = placeOf(recid);
        System.arraycopy(recids, 0, recids, 1, place);
        System.arraycopy(nodes, 0, nodes, 1, place);
        recids[0] = recid;
        nodes[0] = node;
    }

    /** The last place if the node is unknown. */
    private int placeOf(long recid) {
        int place = 0;
        while (place < NODES_MAX - 1 && recids[place] != recid) {
            place++;
        }
        return place;
    }

    <R> void update(long recid, R node, Serializer<R> serializer) {
        if (held != null && held.recid() != recid) {
            flush();
        }
        held = new Update<>(recid, node, serializer);
        remember(recid, node);
    }

    /** Writes the update that is held back. */
    void flush() {
        Update<?> update = held;
        held = null;
        if (update != null) {
            update.writeTo(writer);
        }
    }

    /** Forgets all nodes, and any update that is held back. */
    void clear() {
        held = null;
        Arrays.fill(recids, 0);
        Arrays.fill(nodes, null);
    }
}
