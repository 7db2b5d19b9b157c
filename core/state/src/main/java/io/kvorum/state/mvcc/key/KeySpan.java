package io.kvorum.state.mvcc.key;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The lowest and the highest key of some changes. */
public record KeySpan(ByteString lowest, ByteString highest) {
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    /** Requires at least one change. */
    public static KeySpan of(List<Change> changes) {
        return between(changes.stream().map(Change::key).toList());
    }

    public KeySpan union(KeySpan other) {
        return between(List.of(lowest, highest, other.lowest, other.highest));
    }

    private static KeySpan between(List<ByteString> keys) {
        return new KeySpan(Collections.min(keys, ORDER), Collections.max(keys, ORDER));
    }
}
