package io.kvorum.state.lease;

/**
 * Hears of the leases that there are. Apply lane; no method blocks.
 *
 * @param <L> the records of the table, which are made here: so an observer finds what it knows of a lease where the lease is
 */
public interface LeaseObserver<L extends LeaseRecord> {
    /** For a program that looks at leases and ends none. */
    LeaseObserver<LeaseRecord> NONE = new LeaseObserver<>() {
        @Override
        public LeaseRecord create(long id, long lifetimeSeconds, long remainingSeconds) {
            return new LeaseRecord(id, lifetimeSeconds, remainingSeconds);
        }

        @Override
        public void granted(LeaseRecord lease) {}

        @Override
        public void ended(int count) {}

        @Override
        public void published() {}
    };

    /** Makes a record; any thread. See {@link LeaseRecord#LeaseRecord}. */
    L create(long id, long lifetimeSeconds, long remainingSeconds);

    /** A lease was granted, or taken over from rows. */
    void granted(L lease);

    /** So many leases have ended, and everybody may know. */
    void ended(int count);

    /** A batch was published, or a whole state was taken over. */
    void published();
}
