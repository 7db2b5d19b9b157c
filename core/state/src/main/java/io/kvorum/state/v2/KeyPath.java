package io.kvorum.state.v2;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The names that lead from the root to a node; none for the root itself. */
public record KeyPath(List<String> names) {
    /** Names in the order of their bytes in UTF-8 (V74). */
    static final Comparator<String> BY_BYTES = KeyPath::compareBytes;

    private static final char HIDDEN = '_';

    /** Reads a path with slashes; empty names do not count (V35). */
    public static KeyPath of(String text) {
        List<String> names = new ArrayList<>();
        int start = 0;
        while (start < text.length()) {
            int end = text.indexOf('/', start);
            end = end < 0 ? text.length() : end;
            if (end > start) {
                names.add(text.substring(start, end));
            }
            start = end + 1;
        }
        return new KeyPath(names);
    }

    boolean isRoot() {
        return names.isEmpty();
    }

    public int depth() {
        return names.size();
    }

    KeyPath child(String name) {
        List<String> longer = new ArrayList<>(names);
        longer.add(name);
        return new KeyPath(longer);
    }

    /** The key of the ancestor that is so many names below the root. */
    public String key(int depth) {
        return depth == 0 ? "/" : "/" + String.join("/", names.subList(0, depth));
    }

    /** The key as clients know it. */
    public String key() {
        return key(depth());
    }

    /** Whether a hidden node lies between the ancestor at this depth and the node, or is the node (V94). */
    public boolean isHiddenBelow(int depth) {
        return names.subList(depth, names.size()).stream().anyMatch(KeyPath::isHidden);
    }

    static boolean isHidden(String name) {
        return name.charAt(0) == HIDDEN;
    }

    private static int compareBytes(String one, String other) {
        int length = Math.min(one.length(), other.length());
        for (int i = 0; i < length; i++) {
            char here = one.charAt(i);
            char there = other.charAt(i);
            if (here != there) {
                // Pairs stand for characters that come after all others; the numbers of their halves do not.
                boolean pair = Character.isSurrogate(here);
                return pair == Character.isSurrogate(there) ? here - there : pair ? 1 : -1;
            }
        }
        return one.length() - other.length();
    }
}
