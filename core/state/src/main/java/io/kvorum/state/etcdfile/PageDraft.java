package io.kvorum.state.etcdfile;

import io.kvorum.spi.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The elements of one leaf or branch page in ascending order of their keys (F37, F38). */
final class PageDraft {
    /** Flag of a leaf's element whose value is a bucket (F50). */
    static final int BUCKET = 1;

    private static final int HEADER_BYTES = 16;
    private static final int ELEMENT_BYTES = 16;
    private static final short BRANCH_PAGE = 1;
    private static final short LEAF_PAGE = 2;

    private final boolean leaf;
    private final List<Element> elements = new ArrayList<>();
    private long bytes = HEADER_BYTES;

    /**
     * One element.
     *
     * @param value empty in a branch
     * @param number the number of the child's page in a branch, flags in a leaf
     */
    private record Element(Bytes key, Bytes value, long number) {
        long bytes() {
            return (long) ELEMENT_BYTES + key.length() + value.length();
        }
    }

    private PageDraft(boolean leaf) {
        this.leaf = leaf;
    }

    static PageDraft leaf() {
        return new PageDraft(true);
    }

    static PageDraft branch() {
        return new PageDraft(false);
    }

    int size() {
        return elements.size();
    }

    /** Bytes that are used; a page that has more runs on into the next ones (F45). */
    long bytes() {
        return bytes;
    }

    Bytes firstKey() {
        return elements.get(0).key;
    }

    /** Bytes with another element of these lengths. */
    long bytesWith(int keyBytes, int valueBytes) {
        return bytes + ELEMENT_BYTES + keyBytes + valueBytes;
    }

    void addRow(Bytes key, Bytes value, int flags) {
        add(elements.size(), new Element(key, value, flags));
    }

    void addChild(Bytes firstKey, long page) {
        add(elements.size(), new Element(firstKey, Bytes.EMPTY, page));
    }

    private void add(int place, Element element) {
        elements.add(place, element);
        bytes += element.bytes();
    }

    /** Gives the last element to the page that follows. */
    void lendTo(PageDraft next) {
        Element last = elements.remove(elements.size() - 1);
        bytes -= last.bytes();
        next.add(0, last);
    }

    /**
     * Writes the page.
     *
     * @param target little-endian, with zeros, as long as all its pages
     * @param id number of the first page
     * @param continuations pages that belong to it besides
     */
    void writeTo(ByteBuffer target, long id, int continuations) {
        target.putLong(id)
                .putShort(leaf ? LEAF_PAGE : BRANCH_PAGE)
                .putShort((short) elements.size())
                .putInt(continuations);
        long before = 0;
        for (int i = 0; i < elements.size(); i++) {
            Element element = elements.get(i);
            int distance = (int) ((long) ELEMENT_BYTES * (elements.size() - i) + before);
            if (leaf) {
                target.putInt((int) element.number).putInt(distance);
                target.putInt(element.key.length()).putInt(element.value.length());
            } else {
                target.putInt(distance).putInt(element.key.length()).putLong(element.number);
            }
            before += element.key.length() + element.value.length();
        }
        for (Element element : elements) {
            put(target, element.key);
            put(target, element.value);
        }
    }

    private static void put(ByteBuffer target, Bytes bytes) {
        target.put(bytes.array(), bytes.offset(), bytes.length());
    }
}
