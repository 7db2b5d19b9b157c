package io.kvorum.state.lease;

import com.google.protobuf.ByteString;
import io.kvorum.state.access.SortedKeys;
import io.kvorum.state.mvcc.AttachedLease;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * One granted lease. The apply lane changes its keys and its end, everybody reads. When it ends by the clock is not said here:
 * that is decided by a leader, whose own kind of record knows more.
 */
public class LeaseRecord implements SortedKeys, AttachedLease {
    private final long id;
    private final long lifetimeSeconds;
    private volatile long remainingSeconds;

    private volatile boolean revoked;

    /** Null, the only key, or a sorted set of keys: most leases hold one key. Written by the apply lane only. */
    private volatile Object keys;

    /** Maintained by {@link LeaseMemory}. */
    volatile long keyBytes;

    /**
     * Makes one without keys.
     *
     * @param lifetimeSeconds as it was granted
     * @param remainingSeconds the checkpointed rest of it, or 0
     */
    public LeaseRecord(long id, long lifetimeSeconds, long remainingSeconds) {
        this.id = id;
        this.lifetimeSeconds = lifetimeSeconds;
        this.remainingSeconds = remainingSeconds;
    }

    @Override
    public final long id() {
        return id;
    }

    public final long lifetimeSeconds() {
        return lifetimeSeconds;
    }

    /** The checkpointed rest of the lifetime, or 0 (R137). */
    public final long remainingSeconds() {
        return remainingSeconds;
    }

    /** Apply lane: a checkpoint was applied, or, with 0, undone. */
    protected void checkpoint(long seconds) {
        remainingSeconds = seconds;
    }

    /** The estimated heap of its keys, in bytes. Any thread. */
    public final long keyBytes() {
        return keyBytes;
    }

    /** Whether it has ended. */
    public final boolean revoked() {
        return revoked;
    }

    /** Drops the keys, because the observer may keep this record for long. */
    void revoke() {
        revoked = true;
        keys = null;
    }

    @SuppressWarnings("unchecked")
    void addKey(ByteString key) {
        Object present = keys;
        if (present == null) {
            keys = key;
        } else if (present instanceof ConcurrentSkipListSet<?> set) {
            ((ConcurrentSkipListSet<ByteString>) set).add(key);
        } else if (!present.equals(key)) {
            ConcurrentSkipListSet<ByteString> set =
                    new ConcurrentSkipListSet<>(ByteString.unsignedLexicographicalComparator());
            set.add((ByteString) present);
            set.add(key);
            keys = set;
        }
    }

    void removeKey(ByteString key) {
        Object present = keys;
        if (present instanceof ConcurrentSkipListSet<?> set) {
            set.remove(key);
        } else if (key.equals(present)) {
            keys = null;
        }
    }

    /** The attached keys in ascending order. Any thread; while keys come and go it may hold some of them and not others. */
    @Override
    @SuppressWarnings("unchecked")
    public final List<ByteString> keys() {
        Object present = keys;
        if (present == null) {
            return List.of();
        }
        return present instanceof ConcurrentSkipListSet<?> set
                ? new ArrayList<>((ConcurrentSkipListSet<ByteString>) set)
                : List.of((ByteString) present);
    }

    /** Of the attached keys. Any thread. */
    @Override
    @SuppressWarnings("unchecked")
    public ByteString ceiling(ByteString from) {
        Object present = keys;
        if (present instanceof ConcurrentSkipListSet<?> set) {
            return ((ConcurrentSkipListSet<ByteString>) set).ceiling(from);
        }
        ByteString only = (ByteString) present;
        return only == null || ByteString.unsignedLexicographicalComparator().compare(only, from) < 0 ? null : only;
    }
}
