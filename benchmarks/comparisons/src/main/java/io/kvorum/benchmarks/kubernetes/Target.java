package io.kvorum.benchmarks.kubernetes;

/** The store that a run measures. */
interface Target {
    /** The resources that the server has used so far. A value that cannot be observed is NaN. */
    record Usage(double diskBytes, double residentBytes, double writtenBytes, double cpuSeconds) {}

    StoreClient client();

    /** The prefix of all keys of the run. Ends with a slash. */
    String prefix();

    /** A compaction applies to all keys of the store, not only to the prefix. */
    boolean allowsCompaction();

    /** How many bytes of keys and values may be written between the last call of {@link #observe} and the next. */
    default long writeBudget() {
        return Long.MAX_VALUE;
    }

    /**
     * Called for every sample.
     *
     * @param dataBytes the keys and values that the run has written
     * @throws IllegalStateException if the run must not continue
     */
    Usage observe(long dataBytes);
}
