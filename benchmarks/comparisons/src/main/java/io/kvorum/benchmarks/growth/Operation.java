package io.kvorum.benchmarks.growth;

import java.util.List;

/**
 * Builds a state of a given size on a running server, and measures one or more rows of the table on it.
 *
 * @param name on the command line
 * @param usualSize the number of keys, watchers, leases, roles or clients
 */
public record Operation(String name, int usualSize, Steps steps) {
    /** Those that leave many keys behind come last. */
    public static final List<Operation> ALL = List.of(
            new Operation("connections", 200, ClientOperations::connections),
            new Operation("locks", 100, ClientOperations::locks),
            new Operation("roles", 500, ClientOperations::roles),
            new Operation("leases", 2_000, LeaseOperations::leases),
            new Operation("watchers", 2_000, WatchOperations::watchers),
            new Operation("resumed-watches", 1_000, WatchOperations::resumed),
            new Operation("queue", 20_000, RangeOperations::queue),
            new Operation("ranges", 50_000, RangeOperations::ranges));

    /** Runs several times on one server, with sizes that never decrease. Throws an unchecked exception if a response is wrong. */
    public interface Steps {
        void run(Session session, int size) throws InterruptedException;
    }
}
