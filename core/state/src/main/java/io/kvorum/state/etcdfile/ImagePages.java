package io.kvorum.state.etcdfile;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Finds pages by their numbers. Any thread. */
final class ImagePages {
    /** A row is not longer than what etcd takes as a request, which nobody sets higher. */
    private static final long PAGE_WITH_CONTINUATIONS_MAX = 1L << 30;

    private static final long PAGES_FIRST = 2;

    private final ImageBytes file;
    private final MetaPage meta;

    private ImagePages(ImageBytes file, MetaPage meta) {
        this.file = file;
        this.meta = meta;
    }

    /** Looks for the newest valid description of the file (F24, F28). */
    static ImagePages of(ImageBytes file) {
        MetaPage newest = MetaPage.read(bytes(file, 0, MetaPage.BYTES));
        int pageBytes = newest == null ? MetaPage.PAGE_BYTES_MIN : newest.pageBytes();
        do {
            MetaPage second = MetaPage.read(bytes(file, pageBytes, MetaPage.BYTES));
            if (second != null
                    && second.pageBytes() == pageBytes
                    && (newest == null || second.transaction() > newest.transaction())) {
                newest = second;
            }
            pageBytes *= 2;
        } while (newest == null && pageBytes <= MetaPage.PAGE_BYTES_MAX);
        if (newest == null) {
            throw new InvalidImageException("this is not an etcd snapshot: it has no valid meta page");
        }
        if (newest.pageCount() < PAGES_FIRST || newest.pageCount() > file.size() / newest.pageBytes()) {
            throw new InvalidImageException("the snapshot is truncated: it should have " + newest.pageCount()
                    + " pages of " + newest.pageBytes() + " bytes, but has " + file.size() + " bytes");
        }
        return new ImagePages(file, newest);
    }

    long root() {
        return meta.root();
    }

    long bytes() {
        return meta.pageCount() * meta.pageBytes();
    }

    /** Reads a page of a tree. */
    ImagePage page(long id) {
        if (id < PAGES_FIRST || id >= meta.pageCount()) {
            throw InvalidImageException.damaged(
                    "page " + id + " is referenced, but the file has only " + meta.pageCount() + " pages");
        }
        long position = id * meta.pageBytes();
        ByteBuffer first = bytes(file, position, meta.pageBytes());
        long pages = 1 + Integer.toUnsignedLong(first.getInt(12));
        if (first.getLong(0) != id) {
            throw InvalidImageException.damaged("page " + id + " has the ID " + first.getLong(0) + " in its header");
        }
        if (pages > meta.pageCount() - id || pages * meta.pageBytes() > PAGE_WITH_CONTINUATIONS_MAX) {
            throw InvalidImageException.damaged("page " + id + " claims to span " + pages + " pages");
        }
        return new ImagePage(pages == 1 ? first : bytes(file, position, (int) (pages * meta.pageBytes())));
    }

    /** As many bytes as were asked for; those behind the end are zero, which is nothing valid. */
    private static ByteBuffer bytes(ImageBytes file, long position, int length) {
        ByteBuffer target = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        file.read(position, target);
        return target.clear();
    }
}
