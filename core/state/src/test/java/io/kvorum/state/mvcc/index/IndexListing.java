package io.kvorum.state.mvcc.index;

import java.util.ArrayList;
import java.util.List;

/** All that an index says, whatever the shape of its tree. */
public final class IndexListing {
    private IndexListing() {}

    /** For each key in order: the key, its newest revision, and the older ones. */
    public static List<List<Object>> entriesOf(KeyIndex index) {
        List<List<Object>> entries = new ArrayList<>();
        index.ascend(null, null, (leaf, order, from, to) -> {
            for (byte slot : order) {
                entries.add(List.of(
                        leaf.keyBytes(slot),
                        leaf.main(slot),
                        leaf.sub(slot),
                        leaf.createRevision(slot),
                        leaf.version(slot)));
                if (leaf.chain(slot) != null) {
                    leaf.chain(slot).blocks().forEach(block -> add(block, entries));
                }
            }
            return true;
        });
        return entries;
    }

    private static void add(RevisionChain block, List<List<Object>> entries) {
        for (int i = block.first(); i < block.end(); i++) {
            entries.add(List.of(block.main(i), block.sub(i), block.deleted(i)));
        }
    }
}
