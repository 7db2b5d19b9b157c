package io.kvorum.state.etcdfile;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;

/** Goes through the rows of one tree. One thread. */
final class TreeWalk implements RowCursor {
    /** A tree with two children for each branch would have more pages than numbers. */
    private static final int DEPTH_MAX = 64;

    private final ImagePages pages;
    private final boolean descending;
    private final Deque<Place> path = new ArrayDeque<>();
    private final BitSet seen = new BitSet();
    private Bytes key;
    private Bytes value;
    private int flags;

    /** Where the walk stands in a page. */
    private static final class Place {
        private final ImagePage page;
        private int next;

        Place(ImagePage page) {
            this.page = page;
        }
    }

    /** @param root null for no rows */
    TreeWalk(ImagePages pages, ImagePage root, boolean descending) {
        this.pages = pages;
        this.descending = descending;
        if (root != null) {
            path.push(new Place(root));
        }
    }

    @Override
    public boolean next() {
        while (!path.isEmpty()) {
            Place place = path.peek();
            if (place.next == place.page.count()) {
                path.pop();
            } else if (place.page.isLeaf()) {
                take(place.page, advance(place));
                return true;
            } else {
                descend(place.page.child(advance(place)));
            }
        }
        return false;
    }

    private int advance(Place place) {
        int step = place.next++;
        return descending ? place.page.count() - 1 - step : step;
    }

    private void take(ImagePage leaf, int element) {
        Bytes before = key;
        key = leaf.key(element);
        value = leaf.value(element);
        flags = leaf.flags(element);
        if (before != null && (descending ? key.compareTo(before) : before.compareTo(key)) >= 0) {
            throw InvalidImageException.damaged("the keys " + before + " and " + key + " are out of order");
        }
    }

    private void descend(long id) {
        ImagePage page = pages.page(id);
        if (seen.get((int) id) || path.size() == DEPTH_MAX) {
            throw InvalidImageException.damaged("page " + id + " is referenced twice, or is nested too deeply");
        }
        seen.set((int) id);
        path.push(new Place(page));
    }

    @Override
    public Bytes key() {
        return key;
    }

    @Override
    public Bytes value() {
        return value;
    }

    int flags() {
        return flags;
    }

    @Override
    public void close() {
        path.clear();
    }
}
