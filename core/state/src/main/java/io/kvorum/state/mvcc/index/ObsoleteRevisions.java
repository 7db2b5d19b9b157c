package io.kvorum.state.mvcc.index;

/** Predicts whether an {@link IndexCompactor} would remove anything. Any thread, while no compaction removes revisions. */
final class ObsoleteRevisions {
    private ObsoleteRevisions() {}

    /** Stops at the first obsolete revision, and visits the whole index if there is none. */
    static boolean exist(KeyIndex index, long compactRevision) {
        return exist(index.root(), compactRevision);
    }

    private static boolean exist(IndexNode node, long revision) {
        if (node instanceof IndexLeaf leaf) {
            return (leaf.hasChains() || leaf.deletedUpTo(revision) > 0) && existInLeaf(leaf, revision);
        }
        if (node instanceof SavedBranch saved) {
            PackedBranch packed = saved.packed();
            return packed == null
                    ? exist(saved.branch(), revision)
                    : packed.isCompactable() && exist(packed.unpack(), revision);
        }
        IndexBranch branch = (IndexBranch) node;
        for (int i = 0; i < branch.size(); i++) {
            if (exist(branch.held(i), revision)) {
                return true;
            }
        }
        return false;
    }

    /** A search that finds no put leaves the deletion that it found in {@code found}, or else a later change. */
    private static boolean existInLeaf(IndexLeaf leaf, long revision) {
        FoundRevision found = new FoundRevision();
        for (byte slot : leaf.order()) {
            boolean live = leaf.find(slot, revision, found);
            long main = found.main;
            int sub = found.sub;
            if (main > revision) {
                continue;
            }
            if (!live && main < revision) {
                return true;
            }
            leaf.find(slot, main, sub, found);
            if (found.main < main || (found.main == main && found.sub < sub)) {
                return true;
            }
        }
        return false;
    }
}
