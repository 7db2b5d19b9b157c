package io.kvorum.state.etcdfile;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * What one of the two first pages says: where the names of the buckets are, and how long the file is (F23-F29).
 *
 * @param root number of the page that the tree of names begins with
 * @param pageCount pages of the image, with the first two
 * @param transaction the higher one is newer
 */
record MetaPage(int pageBytes, long root, long pageCount, long transaction) {
    /** Bytes that are used. */
    static final int BYTES = 80;

    static final int PAGE_BYTES_MIN = 512;
    static final int PAGE_BYTES_MAX = 16 << 20;

    private static final short META_PAGE = 4;
    private static final int MAGIC = 0xED0CDAED;
    private static final int VERSION = 2;
    private static final long NO_FREE_LIST = -1;

    /** Even, so that the first change by an etcd overwrites the older page. */
    private static final long TRANSACTION = 2;

    private static final int CHECKED_FROM = 16;
    private static final int CHECKED_TO = 72;

    /** Both pages of a new file, one after the other. */
    static ByteBuffer both(long root, long pageCount) {
        ByteBuffer pages = ByteBuffer.allocate(2 * PageSequence.PAGE_BYTES);
        for (int id = 0; id < 2; id++) {
            ByteBuffer page = pages.slice(id * PageSequence.PAGE_BYTES, PageSequence.PAGE_BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN);
            page.putLong(id).putShort(META_PAGE).putShort((short) 0).putInt(0);
            page.putInt(MAGIC).putInt(VERSION).putInt(PageSequence.PAGE_BYTES).putInt(0);
            page.putLong(root).putLong(0).putLong(NO_FREE_LIST);
            page.putLong(pageCount).putLong(TRANSACTION - id).putLong(checksum(page));
        }
        return pages;
    }

    /** Reads a page, or gives null if it is not valid. */
    static MetaPage read(ByteBuffer page) {
        int pageBytes = page.getInt(24);
        boolean valid = page.getInt(16) == MAGIC
                && page.getInt(20) == VERSION
                && page.getLong(72) == checksum(page)
                && Integer.bitCount(pageBytes) == 1
                && pageBytes >= PAGE_BYTES_MIN
                && pageBytes <= PAGE_BYTES_MAX;
        return valid ? new MetaPage(pageBytes, page.getLong(32), page.getLong(56), page.getLong(64)) : null;
    }

    /** FNV-1a with 64 bits. */
    private static long checksum(ByteBuffer page) {
        long hash = 0xCBF29CE484222325L;
        for (int i = CHECKED_FROM; i < CHECKED_TO; i++) {
            hash = (hash ^ page.get(i) & 0xFF) * 0x00000100000001B3L;
        }
        return hash;
    }
}
