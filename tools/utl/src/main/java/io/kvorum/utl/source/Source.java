package io.kvorum.utl.source;

import io.kvorum.server.offline.StoppedMember;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.etcdfile.Bucket;
import io.kvorum.state.lease.LeaseTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a cluster, in a file or in a directory. One thread. */
public interface Source extends AutoCloseable {
    /** The state; read by the first call, which blocks for the disk. */
    ReplicatedState state();

    /** The leases of that state, with their keys. */
    LeaseTable<?> leases();

    /** All rows as a snapshot file has them, by the names of the buckets. */
    List<Bucket> buckets();

    /** How long a snapshot file with these rows is. May go through all of them. */
    long bytes();

    /** The member whose data these are; null for a file, which knows none. */
    @Nullable
    StoppedMember member();

    /** Whether a member's write-ahead log is missing or ends before its storage, so that {@link #state} may lack recent writes. */
    default boolean isLogBehind() {
        return false;
    }

    @Override
    void close();
}
