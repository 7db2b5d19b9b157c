package io.kvorum.benchmarks.endpoint;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.Map;

/**
 * Relates the revisions and versions of a recording to those of a target that has loaded its starting state. The target skips the
 * history, so its numbers are smaller, but their order is the same. Revisions after the starting state differ by a constant.
 */
public final class RevisionMap {
    private final long start;
    private final long base;
    private final long[] recorded;
    private final long[] loaded;
    private final Map<ByteString, Long> versionOffsets;

    RevisionMap(long start, long base, long[] recorded, long[] loaded, Map<ByteString, Long> versionOffsets) {
        this.start = start;
        this.base = base;
        this.recorded = recorded;
        this.loaded = loaded;
        this.versionOffsets = versionOffsets;
    }

    /** The recorded revision of the starting state. */
    public long start() {
        return start;
    }

    /** The target's revision after loading the starting state. */
    public long base() {
        return base;
    }

    /** Returns the target's last revision at or before a recorded one. Zero and negative numbers are unchanged. */
    public long floor(long revision) {
        if (revision <= 0 || revision >= start) {
            return revision <= 0 ? revision : revision - start + base;
        }
        int found = Arrays.binarySearch(recorded, revision);
        int index = found >= 0 ? found : -found - 2;
        return index < 0 ? 1 : loaded[index];
    }

    /** Returns the target's first revision at or after a recorded one. It exceeds {@link #floor} if no loaded key has the revision. */
    public long ceiling(long revision) {
        boolean skipped = revision > 0 && revision <= start && Arrays.binarySearch(recorded, revision) < 0;
        return floor(revision) + (skipped ? 1 : 0);
    }

    /** Returns the recorded form of a key's revision on the target. Needs an exact load. */
    public long toRecorded(long revision) {
        if (revision > base) {
            return revision - base + start;
        }
        int index = Arrays.binarySearch(loaded, revision);
        return index < 0 ? revision : recorded[index];
    }

    /** Returns a loaded key's recorded version minus its version on the target. It applies until the key is deleted. */
    public long versionOffset(ByteString key) {
        return versionOffsets.getOrDefault(key, 0L);
    }

    public boolean hasVersionOffsets() {
        return !versionOffsets.isEmpty();
    }
}
