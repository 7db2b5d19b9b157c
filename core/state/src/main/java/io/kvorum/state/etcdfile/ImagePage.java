package io.kvorum.state.etcdfile;

import io.kvorum.spi.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** One leaf or branch page, with the pages that it runs on into. Immutable. */
final class ImagePage {
    private static final int HEADER_BYTES = 16;
    private static final int ELEMENT_BYTES = 16;
    private static final int BRANCH = 1;
    private static final int LEAF = 2;

    private final ByteBuffer bytes;
    private final boolean leaf;
    private final int count;

    ImagePage(ByteBuffer content) {
        bytes = content.order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.limit() < HEADER_BYTES) {
            throw InvalidImageException.damaged("a page has only " + bytes.limit() + " bytes");
        }
        int flags = bytes.getShort(8) & 0xFFFF;
        if (flags != BRANCH && flags != LEAF) {
            throw InvalidImageException.damaged("a tree page has the unexpected type " + flags);
        }
        leaf = flags == LEAF;
        count = bytes.getShort(10) & 0xFFFF;
        if (HEADER_BYTES + (long) ELEMENT_BYTES * count > bytes.limit()) {
            throw InvalidImageException.damaged(
                    "a page of " + bytes.limit() + " bytes claims to have " + count + " elements");
        }
    }

    boolean isLeaf() {
        return leaf;
    }

    int count() {
        return count;
    }

    int flags(int element) {
        return bytes.getInt(at(element));
    }

    Bytes key(int element) {
        return part(element, 0, number(element, leaf ? 8 : 4));
    }

    /** In a leaf. */
    Bytes value(int element) {
        return part(element, number(element, 8), number(element, 12));
    }

    /** In a branch: the number of the page below. */
    long child(int element) {
        return bytes.getLong(at(element) + 8);
    }

    /** Bytes of an element's data, {@code from} its beginning on. */
    private Bytes part(int element, long from, long length) {
        long start = at(element) + number(element, leaf ? 4 : 0) + from;
        if (start + length > bytes.limit()) {
            throw InvalidImageException.damaged("an element extends past the end of its page");
        }
        byte[] part = new byte[(int) length];
        bytes.get((int) start, part);
        return Bytes.wrap(part);
    }

    private long number(int element, int offset) {
        return Integer.toUnsignedLong(bytes.getInt(at(element) + offset));
    }

    private static int at(int element) {
        return HEADER_BYTES + ELEMENT_BYTES * element;
    }
}
