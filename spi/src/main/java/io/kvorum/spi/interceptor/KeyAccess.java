package io.kvorum.spi.interceptor;

import com.google.protobuf.ByteString;
import java.util.Comparator;

/**
 * One operation on a key or on a range of keys.
 *
 * <p>A path of the v2 API appears as a key with a leading slash. The range of everything below the path appears too if the request is
 * recursive, lists a directory, or can change a directory's TTL.
 *
 * @param key the key, or the first key of the range
 * @param rangeEnd as in etcd: empty for a single key, one zero byte for all keys from {@code key} on, otherwise the exclusive end
 */
public record KeyAccess(Type type, ByteString key, ByteString rangeEnd) {
    private static final ByteString UNBOUNDED = ByteString.copyFrom(new byte[1]);
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    /** What the operation does. */
    public enum Type {
        /** A range request, or a comparison in a transaction. */
        READ,
        /** A put or a delete. */
        WRITE,
        /** The creation of a watcher. */
        WATCH
    }

    public boolean isRange() {
        return !rangeEnd.isEmpty();
    }

    /** Whether the key starts with {@code prefix}, or the range can contain a key that does. */
    public boolean overlaps(ByteString prefix) {
        return key.startsWith(prefix)
                || (ORDER.compare(key, prefix) < 0
                        && (rangeEnd.equals(UNBOUNDED) || ORDER.compare(rangeEnd, prefix) > 0));
    }
}
