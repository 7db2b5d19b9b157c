package io.kvorum.state.access;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.List;

/** Keys in ascending order, however many: whoever judges them looks at few. */
@FunctionalInterface
public interface SortedKeys {
    /** No key. */
    SortedKeys NONE = from -> null;

    /** Those of a list that is sorted. */
    static SortedKeys of(List<ByteString> ascending) {
        return from -> {
            int place = Collections.binarySearch(ascending, from, ByteString.unsignedLexicographicalComparator());
            int next = place < 0 ? -place - 1 : place;
            return next == ascending.size() ? null : ascending.get(next);
        };
    }

    /** The first one at or after {@code from}; null if there is none. */
    ByteString ceiling(ByteString from);
}
