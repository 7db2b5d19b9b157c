package io.kvorum.state.etcdfile;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;

/** Numbers pages in the order in which they come, and writes them if somebody takes them. One thread. */
final class PageSequence {
    static final int PAGE_BYTES = 4096;

    /** The first two pages tell where everything is. */
    private static final long FIRST = 2;

    private final Consumer<ByteBuffer> target;
    private long next = FIRST;

    /** @param target takes the pages; null to count them only */
    PageSequence(Consumer<ByteBuffer> target) {
        this.target = target;
    }

    /** Takes a page and gives its number. */
    long add(PageDraft page) {
        long id = next;
        int pages = Math.toIntExact((page.bytes() + PAGE_BYTES - 1) / PAGE_BYTES);
        next += pages;
        if (target != null) {
            ByteBuffer bytes = ByteBuffer.allocate(pages * PAGE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            page.writeTo(bytes, id, pages - 1);
            target.accept(bytes.rewind());
        }
        return id;
    }

    /** Pages so far, with the first two. */
    long count() {
        return next;
    }
}
