package io.kvorum.state.lease;

import com.google.protobuf.ByteString;
import java.util.concurrent.atomic.AtomicLongArray;

/** Upper bounds for the revision at which a key last lost its lease, in fixed memory: keys with equal hashes share a bound. */
final class Detachments {
    private static final int SLOTS = 4096;

    private final AtomicLongArray revisions = new AtomicLongArray(SLOTS);

    /** Apply lane, with revisions that never decrease. */
    void note(ByteString key, long revision) {
        revisions.set(slot(key), revision);
    }

    /** Any thread. */
    boolean mayBeAfter(ByteString key, long revision) {
        return revisions.get(slot(key)) > revision;
    }

    private static int slot(ByteString key) {
        return Math.floorMod(key.hashCode(), SLOTS);
    }
}
