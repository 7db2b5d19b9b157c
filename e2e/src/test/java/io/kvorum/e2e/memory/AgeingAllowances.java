package io.kvorum.e2e.memory;

import java.util.List;

/**
 * How much each part of a {@link Footprint} may grow in {@link AgeingIT}. Every other part must grow by less than one for each round.
 */
final class AgeingAllowances {
    /** A round adds and removes a learner in up to four of its endings, with each of three transports and two sizes. */
    private static final int REMOVED_MEMBERS_PER_ROUND = 24;

    /** @param names a pattern of the names of classes or gauges */
    private record Allowance(String names, long fixed, long perRound) {}

    /** The first that matches applies. */
    private static final List<Allowance> ALLOWANCES = List.of(
            // The page cache and Netty's pools fill up, and the pools grow by chunks of 4 MiB.
            new Allowance(Footprint.HEAP_BYTES + "|" + Footprint.OTHER_BYTES, 16 << 20, 0),
            new Allowance(".*PageCache\\$SoundPage", 4_096, 0),
            // Forwarded proposals are remembered in a ring of this size.
            new Allowance(".*(PendingProposals\\$Forwarded|admission\\.Attempt)", 16_384, 0),
            // Revoked leases stay in the expiry queue until there are this many.
            new Allowance(".*lease\\.TimedLease", 1_024, 0),
            // A member keeps the latest 256 fingerprints of each of the three members.
            new Allowance(".*kvorumpb\\.StateFingerprint", 3 * 256, 0),
            // A cache of at most 10,000 verified passwords.
            new Allowance(".*KnownPasswords\\$Known", 0, 6),
            // A thread-local value of each closed log segment, until the JDK expunges stale entries.
            new Allowance("net\\.openhft\\.chronicle\\.threads\\.YieldingPauser", 100, 0),
            // As in etcd, the ID of a removed member and its nine time series stay.
            new Allowance(
                    ".*(spi\\.MemberId|(ClusterMeters|NodeMetrics)\\$\\$Lambda.*"
                            + "|runtime\\.(LabelSet|BucketCounts|MeterFamily.*))",
                    0,
                    9L * REMOVED_MEMBERS_PER_ROUND),
            // The fields of the objects above. The heap's size bounds them.
            new Allowance(
                    "\\[.*|java\\.lang\\.String|java\\.util\\.concurrent\\.(atomic\\..*Adder|ConcurrentHashMap\\$Node)",
                    5_000,
                    50L * REMOVED_MEMBERS_PER_ROUND),
            // The JDK generates classes for reflection and method handles, and Netty pools objects for each thread.
            new Allowance("(java|jdk|sun|com|org|io\\.netty|io\\.grpc)\\..*", 500, 0));

    private AgeingAllowances() {}

    static long of(String name, int rounds) {
        return ALLOWANCES.stream()
                .filter(allowance -> name.matches(allowance.names()))
                .findFirst()
                .map(allowance -> allowance.fixed() + allowance.perRound() * rounds)
                .orElse(rounds - 1L);
    }
}
