package io.kvorum.journal;

import io.kvorum.spi.MemberId;
import java.util.random.RandomGenerator;

/**
 * The IDs of replicas, and of clusters that replicas have founded: 40 random bits and a fixed suffix. The suffix tells every member,
 * from the member list alone, which members come and go with their registration, and it needs no new format of entries or snapshots.
 * The one static member in 16 million whose ID has it by chance behaves as a replica.
 */
final class ReplicaIds {
    private static final long SUFFIX_MASK = 0xffffff;
    private static final long SUFFIX = 0xeeeeee;

    private ReplicaIds() {}

    static long next(RandomGenerator random) {
        return (random.nextLong() & ~SUFFIX_MASK) | SUFFIX;
    }

    static boolean isReplica(long id) {
        return (id & SUFFIX_MASK) == SUFFIX;
    }

    static boolean isReplica(MemberId id) {
        return isReplica(id.value());
    }
}
