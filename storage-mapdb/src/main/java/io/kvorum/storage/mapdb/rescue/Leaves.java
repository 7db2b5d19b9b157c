package io.kvorum.storage.mapdb.rescue;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RescuedStorage;
import io.kvorum.storage.mapdb.tree.Tree;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mapdb.CC;
import org.mapdb.DataIO;
import org.mapdb.DataInput2;

/**
 * Finds the readable leaves of all trees: from the roots, and then among the records that no tree has reached. MapDB updates a node under
 * its record ID and never removes it from its tree, so every leaf in the index is current. The heap holds one key per leaf.
 */
final class Leaves {
    private static final int FIRST_ID = (int) CC.RECID_MAX_RESERVED + 1;
    private static final int POINTER_BYTES_MAX = 5;

    private final Records records;
    private final Map<Keyspace, NavigableMap<Bytes, Integer>> trees = new HashMap<>();
    private final Set<Keyspace> incomplete = new HashSet<>();

    /** The records that are known to be values or readable nodes. */
    private final BitSet identified = new BitSet();

    Leaves(Records records, List<Keyspace> keyspaces, boolean hasValueCatalog, RescuedStorage.RowFormats formats)
            throws IOException {
        this.records = records;
        Map<String, String> catalog = readCatalog();
        for (Keyspace keyspace : keyspaces) {
            trees.put(keyspace, new TreeMap<>());
            if (catalog == null) {
                incomplete.add(keyspace);
            } else {
                walkFromRoot(keyspace, catalog);
            }
        }
        if (!incomplete.isEmpty()) {
            findOrphans(formats);
        }
        if (catalog == null && !incomplete.isEmpty()) {
            findEmptyTrees(keyspaces.size() + (hasValueCatalog ? 1 : 0));
        }
    }

    /** The record IDs of a tree's leaves, by their lower bounds. */
    NavigableMap<Bytes, Integer> of(Keyspace keyspace) {
        return Objects.requireNonNull(trees.get(keyspace), "the keyspace was not declared");
    }

    /** Whether all leaves that have rows were found. */
    boolean isComplete(Keyspace keyspace) {
        return !incomplete.contains(keyspace);
    }

    private @Nullable Map<String, String> readCatalog() throws IOException {
        byte[] record = records.read((int) CC.RECID_NAME_CATALOG);
        if (record == null || record.length == 0) {
            return null;
        }
        DataInput2 input = new DataInput2.ByteArray(record);
        Map<String, String> catalog = new HashMap<>();
        for (int left = input.unpackInt(); left > 0; left--) {
            catalog.put(input.readUTF(), input.readUTF());
        }
        return catalog;
    }

    private void walkFromRoot(Keyspace keyspace, Map<String, String> catalog) throws IOException {
        String pointerId = catalog.get(Tree.storedName(keyspace) + "#rootRecidRecid");
        if (pointerId == null) {
            return;
        }
        byte[] pointer = records.read(Integer.parseInt(pointerId));
        if (pointer == null) {
            incomplete.add(keyspace);
        } else {
            walk(keyspace, Math.toIntExact(DataIO.unpackRecid(new DataInput2.ByteArray(pointer))));
        }
    }

    private void walk(Keyspace keyspace, int start) {
        Deque<Integer> pending = new ArrayDeque<>(List.of(start));
        while (!pending.isEmpty()) {
            int id = pending.pop();
            if (id == 0 || identified.get(id)) {
                continue;
            }
            Node node = Node.parse(records.read(id), keyspace);
            if (node == null) {
                incomplete.add(keyspace);
                continue;
            }
            identified.set(id);
            pending.push(node.next());
            node.children().forEach(pending::push);
            node.rows().forEach(row -> identified.set(row.valueId()));
            if (node.isLeaf()) {
                of(keyspace).put(node.lowerBound(), id);
            }
        }
    }

    private void findOrphans(RescuedStorage.RowFormats formats) {
        BitSet mayHaveRows = new BitSet();
        int last = records.lastId();
        for (int id = identified.nextClearBit(FIRST_ID); id <= last; id = identified.nextClearBit(id + 1)) {
            byte[] record = records.read(id);
            mayHaveRows.set(id, record == null);
            List<Keyspace> candidates = new ArrayList<>();
            for (Keyspace keyspace : incomplete) {
                Node node = Node.parse(record, keyspace);
                if (node != null && !node.rows().isEmpty()) {
                    mayHaveRows.set(id);
                    if (keyspace.size() == Keyspace.SizeClass.BULK
                            || node.rows().stream()
                                    .allMatch(row -> formats.matches(keyspace, row.key(), row.value()))) {
                        candidates.add(keyspace);
                    }
                }
            }
            if (candidates.size() == 1) {
                walk(candidates.get(0), id);
            }
        }
        mayHaveRows.andNot(identified);
        if (mayHaveRows.isEmpty()) {
            incomplete.clear();
        }
    }

    /** All empty roots look alike. If there is one for each keyspace without leaves, and no undeclared tree, those keyspaces are empty. */
    private void findEmptyTrees(int declaredTrees) {
        int emptyRoots = 0;
        int rootPointers = 0;
        int last = records.lastId();
        for (int id = identified.nextClearBit(FIRST_ID); id <= last; id = identified.nextClearBit(id + 1)) {
            byte[] record = records.read(id);
            // Both are one packed number, whose last byte has the high bit set
            if (record != null
                    && record.length > 0
                    && record.length <= POINTER_BYTES_MAX
                    && record[record.length - 1] < 0) {
                if (Node.isEmptyRoot(record)) {
                    emptyRoots++;
                } else {
                    rootPointers++;
                }
            }
        }
        List<Keyspace> withoutLeaves =
                incomplete.stream().filter(keyspace -> of(keyspace).isEmpty()).toList();
        if (rootPointers == declaredTrees && emptyRoots == withoutLeaves.size()) {
            withoutLeaves.forEach(incomplete::remove);
        }
    }
}
