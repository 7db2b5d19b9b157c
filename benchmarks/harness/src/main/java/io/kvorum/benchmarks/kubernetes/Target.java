package io.kvorum.benchmarks.kubernetes;

import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * The store that a run measures.
 *
 * @param prefix of all keys of the run; ends with a slash
 * @param allowsCompaction a compaction applies to all keys of the store, not only to the prefix
 * @param observer is called for every sample, with the bytes of keys and values that the run has written. It throws
 *     {@link IllegalStateException} if the run must not continue
 * @param writeBudget how many such bytes may be written between the last sample and the next
 */
record Target(
        StoreClient client,
        String prefix,
        boolean allowsCompaction,
        LongFunction<Usage> observer,
        LongSupplier writeBudget) {
    /** The resources that the server has used so far. A value that cannot be observed is NaN. */
    record Usage(
            double diskBytes, double residentBytes, double writtenBytes, double cpuSeconds, double compilerSeconds) {}
}
