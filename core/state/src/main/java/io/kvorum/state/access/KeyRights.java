package io.kvorum.state.access;

import com.google.protobuf.ByteString;
import io.kvorum.api.authpb.Permission;
import io.kvorum.state.mvcc.key.KeyInterval;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * The keys that a user may read, or those that it may write: all permissions of its roles united (R222). A request must lie
 * within one of the united intervals. Immutable.
 */
final class KeyRights {
    /** In ascending order, with a gap between each and the next. */
    private final KeyInterval[] intervals;

    private KeyRights(KeyInterval[] intervals) {
        this.intervals = intervals;
    }

    /** Unites those that permit {@code type}, which is READ or WRITE. */
    static KeyRights of(Collection<Permission> permissions, Permission.Type type) {
        List<KeyInterval> sorted = permissions.stream()
                .filter(one -> one.getPermType() == type || one.getPermType() == Permission.Type.READWRITE)
                .map(one -> KeyInterval.of(one.getKey(), one.getRangeEnd()))
                .sorted((one, other) -> Arrays.compareUnsigned(one.from(), other.from()))
                .toList();
        List<KeyInterval> united = new ArrayList<>();
        for (KeyInterval next : sorted) {
            int last = united.size() - 1;
            if (last >= 0 && united.get(last).meets(next)) {
                united.set(last, united.get(last).unitedWith(next));
            } else {
                united.add(next);
            }
        }
        return new KeyRights(united.toArray(KeyInterval[]::new));
    }

    boolean cover(KeyInterval asked) {
        KeyInterval before = lastFrom(asked.from());
        return before != null && before.covers(asked);
    }

    /** Whether each of the keys is permitted. Looks at the first one and at those that follow an interval, at no others. */
    boolean coverEach(SortedKeys keys) {
        ByteString key = keys.ceiling(ByteString.EMPTY);
        while (key != null) {
            KeyInterval around = lastFrom(key.toByteArray());
            if (around == null || !around.contains(key)) {
                return false;
            }
            key = around.to() == null ? null : keys.ceiling(ByteString.copyFrom(around.to()));
        }
        return true;
    }

    /** The last interval that begins at or before a key; null if there is none. */
    private KeyInterval lastFrom(byte[] key) {
        int low = 0;
        int high = intervals.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(intervals[middle].from(), key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == 0 ? null : intervals[low - 1];
    }
}
