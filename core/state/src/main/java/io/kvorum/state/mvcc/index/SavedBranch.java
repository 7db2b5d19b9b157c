package io.kvorum.state.mvcc.index;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Stands in the tree for a branch over leaves that has not changed since a checkpoint saved it. At the first change the writer puts the
 * branch itself in its place.
 *
 * <p>One that was read from a checkpoint stays packed until one of its keys is needed. So a start makes a few objects for some thousand
 * keys, instead of several for each leaf.
 */
final class SavedBranch extends IndexNode {
    /** In place of the number of a branch that the last full image does not have. */
    static final int UNNUMBERED = -1;

    private final AtomicReference<IndexBranch> branch = new AtomicReference<>();

    /** Null once {@link #branch} is set. */
    private volatile @Nullable PackedBranch packed;

    /** Its place among the saved branches of the last full image. Changed by the writer, while no image is being written. */
    private int number = UNNUMBERED;

    SavedBranch(IndexBranch branch) {
        this.branch.set(branch);
    }

    SavedBranch(PackedBranch packed) {
        this.packed = packed;
    }

    /** Unpacks it if need be. Any thread; all get the same instance. */
    IndexBranch branch() {
        PackedBranch bytes = packed;
        if (bytes != null) {
            branch.compareAndSet(null, bytes.unpack());
            packed = null;
        }
        return Objects.requireNonNull(branch.get());
    }

    /** Null if it is unpacked. Any thread. */
    @Nullable
    PackedBranch packed() {
        return packed;
    }

    int number() {
        return number;
    }

    void setNumber(int number) {
        this.number = number;
    }
}
