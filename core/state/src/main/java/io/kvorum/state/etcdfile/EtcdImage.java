package io.kvorum.state.etcdfile;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads an image of etcd's database and believes nothing that it says: every length, number and order is checked before it
 * is used (F66). Keeps the pages in memory that lead to the present row. Any thread; a walk over rows is for one.
 */
public final class EtcdImage {
    private static final int BUCKET_HEADER_BYTES = 16;

    private final ImagePages pages;
    private final Map<String, Bytes> buckets = new TreeMap<>();

    /**
     * Reads where everything is.
     *
     * @param file an image, with or without the checksum that a streamed snapshot ends with
     * @throws InvalidImageException if it is none
     */
    public EtcdImage(ImageBytes file) {
        this.pages = ImagePages.of(file);
        try (TreeWalk names = new TreeWalk(pages, pages.page(pages.root()), false)) {
            while (names.next()) {
                if (names.flags() != PageDraft.BUCKET || names.value().length() < BUCKET_HEADER_BYTES) {
                    throw InvalidImageException.damaged("the bucket list has an entry that is not a bucket");
                }
                buckets.put(names.key().toUtf8(), names.value());
            }
        }
    }

    /** The rows of a bucket in ascending order; none if there is no such bucket. */
    public RowCursor rows(String bucket) {
        return new TreeWalk(pages, root(bucket), false);
    }

    /** The same in descending order. */
    public RowCursor descendingRows(String bucket) {
        return new TreeWalk(pages, root(bucket), true);
    }

    private ImagePage root(String bucket) {
        Bytes value = buckets.get(bucket);
        if (value == null) {
            return null;
        }
        ByteBuffer bytes = value.toByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
        long root = bytes.getLong(0);
        if (root != 0) {
            return pages.page(root);
        }
        // A small bucket lies in its name's row, as a page that ends with its last element (F53).
        return new ImagePage(bytes.slice(BUCKET_HEADER_BYTES, value.length() - BUCKET_HEADER_BYTES));
    }

    /** Length of the image in bytes; the file may be longer. */
    public long bytes() {
        return pages.bytes();
    }

    /** Names of all buckets. */
    public Set<String> buckets() {
        return buckets.keySet();
    }
}
