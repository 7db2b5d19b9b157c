package io.kvorum.state.etcdfile;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Writes an image of etcd's database without keeping it anywhere: the rows are gone through twice, first to learn how many
 * pages there will be (F70-F72). The same rows give the same bytes. Keeps some pages in memory, or one row if that is
 * longer. One thread at a time; blocks for the rows.
 */
public final class EtcdFile implements AutoCloseable {
    private static final int EMPTY_BUCKET_BYTES = 32;
    private static final int LEAF_FLAG_AT = 24;

    private final List<Bucket> buckets;
    private final Queue<ByteBuffer> ready = new ArrayDeque<>();
    private Pass pass;
    private long pageCount;

    /** @param buckets in ascending order of their names */
    public EtcdFile(List<Bucket> buckets) {
        this.buckets = List.copyOf(buckets);
        this.pass = new Pass(null);
    }

    /**
     * Goes through some rows to learn the length of the file; before {@link #next}.
     *
     * @return false when the length is known
     */
    public boolean measure(int rowsMax) {
        if (pageCount != 0) {
            return false;
        }
        if (pass.step(rowsMax)) {
            return true;
        }
        pageCount = pass.pages.count();
        ready.add(MetaPage.both(pass.root, pageCount));
        pass = new Pass(ready::add);
        return false;
    }

    /** Goes through all rows at once to learn the length of the file; before {@link #next}. */
    public void measureAll() {
        boolean more = true;
        while (more) {
            more = measure(Integer.MAX_VALUE);
        }
    }

    /** Length of the image in bytes, once it is measured. */
    public long bytes() {
        return pageCount * PageSequence.PAGE_BYTES;
    }

    /** The next pages of the image, or null after the last. */
    public ByteBuffer next() {
        while (ready.isEmpty()) {
            if (!pass.step(1)) {
                if (pass.pages.count() != pageCount) {
                    throw new IllegalStateException("the rows changed between two passes");
                }
                return ready.poll();
            }
        }
        return ready.poll();
    }

    /** Lets go of the rows. May be repeated. */
    @Override
    public void close() {
        pass.endBucket();
    }

    /** One walk over all rows. */
    private final class Pass {
        private final PageSequence pages;
        private final TreeBuilder names;
        private final Iterator<Bucket> rest = buckets.iterator();
        private Bucket bucket;
        private RowCursor rows;
        private TreeBuilder tree;
        private long root;

        Pass(Consumer<ByteBuffer> target) {
            this.pages = new PageSequence(target);
            this.names = new TreeBuilder(pages);
        }

        /** Takes some rows; false when the image is complete. */
        boolean step(int rowsMax) {
            for (int i = 0; i < rowsMax; i++) {
                if (rows != null && rows.next()) {
                    tree.add(rows.key(), rows.value(), 0);
                } else if (!nextBucket()) {
                    return false;
                }
            }
            return true;
        }

        private boolean nextBucket() {
            if (bucket != null) {
                names.add(Bytes.utf8(bucket.name()), bucketValue(), PageDraft.BUCKET);
                endBucket();
            }
            if (rest.hasNext()) {
                bucket = rest.next();
                rows = bucket.rows().get();
                tree = new TreeBuilder(pages);
                return true;
            }
            if (root == 0) {
                root = names.finish();
            }
            return false;
        }

        /** Where the tree of a bucket is; an empty one has no page of its own (F51-F53). */
        private Bytes bucketValue() {
            if (tree.isEmpty()) {
                byte[] empty = new byte[EMPTY_BUCKET_BYTES];
                empty[LEAF_FLAG_AT] = 2;
                return Bytes.wrap(empty);
            }
            return Bytes.wrap(ByteBuffer.allocate(2 * Long.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(tree.finish())
                    .array());
        }

        private void endBucket() {
            if (rows != null) {
                rows.close();
                rows = null;
            }
            bucket = null;
        }
    }
}
