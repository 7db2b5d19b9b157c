package io.kvorum.utl.source;

import io.kvorum.server.offline.StoppedMember;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.etcdfile.Bucket;
import io.kvorum.state.lease.LeaseTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a cluster, in a snapshot file or a data directory. Not thread-safe. */
public interface Source extends AutoCloseable {
    /** The state. The first call loads it, and blocks on disk I/O. */
    ReplicatedState state();

    /** The leases of that state, with their keys. */
    LeaseTable<?> leases();

    /** All rows in the snapshot file format, by bucket. */
    List<Bucket> buckets();

    /** The size in bytes of a snapshot file with these rows. May scan all of them. */
    long bytes();

    /** The member that owns the data; null for a snapshot file. */
    @Nullable
    StoppedMember member();

    /** Whether a member's write-ahead log is missing or ends before its storage, so that {@link #state} may lack recent writes. */
    default boolean isLogBehind() {
        return false;
    }

    /** Fails if this is a snapshot file whose checksum is wrong or incomplete. A copy of a database file has none, and passes. */
    default void verifyChecksum() {}

    @Override
    void close();
}
