package io.kvorum.replication.log;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import java.util.Optional;

/**
 * What a member must remember across a restart besides its entries.
 *
 * @param term highest term it has seen
 * @param vote whom it voted for in that term
 * @param commit an index that is certainly committed; recorded lazily, so it may lag
 * @param value the protocol's own; see {@code Replica.setDurableValue}
 */
public record HardState(long term, Optional<MemberId> vote, long commit, Bytes value) {
    /** Before anything happened. */
    public static final HardState NONE = new HardState(0, Optional.empty(), 0);

    /** A state without a value. */
    public HardState(long term, Optional<MemberId> vote, long commit) {
        this(term, vote, commit, Bytes.EMPTY);
    }

    /** The same promises with another commit index. */
    public HardState withCommit(long index) {
        return new HardState(term, vote, index, value);
    }

    /** Whether the other state makes the same promises; the commit index is none. */
    public boolean samePromises(HardState other) {
        return term == other.term && vote.equals(other.vote) && value.equals(other.value);
    }
}
