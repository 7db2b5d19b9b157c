package io.kvorum.state.etcdfile;

import io.kvorum.spi.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the pages of one tree from rows in ascending order (F73). Holds one leaf, and at most two branch pages for each
 * level. One thread.
 */
final class TreeBuilder {
    /**
     * A branch with fewer children may be longer than a page: etcd takes no branch with a single child (F41), however long
     * its keys are.
     */
    private static final int CHILDREN_MIN = 4;

    private final PageSequence pages;
    private final List<Level> levels = new ArrayList<>();
    private PageDraft leaf = PageDraft.leaf();

    /** Branch pages of one height: one that grows, and the one before it until it is certain that the last has company. */
    private static final class Level {
        private PageDraft held;
        private PageDraft open = PageDraft.branch();
    }

    TreeBuilder(PageSequence pages) {
        this.pages = pages;
    }

    boolean isEmpty() {
        return leaf.size() == 0;
    }

    void add(Bytes key, Bytes value, int flags) {
        if (leaf.size() > 0 && leaf.bytesWith(key.length(), value.length()) > PageSequence.PAGE_BYTES) {
            addChild(0, leaf.firstKey(), pages.add(leaf));
            leaf = PageDraft.leaf();
        }
        leaf.addRow(key, value, flags);
    }

    private void addChild(int height, Bytes firstKey, long page) {
        if (height == levels.size()) {
            levels.add(new Level());
        }
        Level level = levels.get(height);
        if (level.open.size() >= CHILDREN_MIN && level.open.bytesWith(firstKey.length(), 0) > PageSequence.PAGE_BYTES) {
            if (level.held != null) {
                addChild(height + 1, level.held.firstKey(), pages.add(level.held));
            }
            level.held = level.open;
            level.open = PageDraft.branch();
        }
        level.open.addChild(firstKey, page);
    }

    /** Ends the tree; gives the number of its root. */
    long finish() {
        if (levels.isEmpty()) {
            return pages.add(leaf);
        }
        addChild(0, leaf.firstKey(), pages.add(leaf));
        for (int height = 0; ; height++) {
            Level level = levels.get(height);
            if (level.held == null && height == levels.size() - 1) {
                return pages.add(level.open);
            }
            if (level.held != null) {
                if (level.open.size() == 1) {
                    level.held.lendTo(level.open);
                }
                addChild(height + 1, level.held.firstKey(), pages.add(level.held));
            }
            addChild(height + 1, level.open.firstKey(), pages.add(level.open));
        }
    }
}
