package io.kvorum.engine.lease;

import io.kvorum.api.etcdserverpb.LeaseCheckpointRequest;

/** Brings the times that leases have left into the log (R137). */
@FunctionalInterface
public interface CheckpointProposer {
    /** Notes nothing: every new leader gives all leases their full time. */
    CheckpointProposer NONE = (checkpoints, term) -> {};

    /**
     * Proposes it. Lease lane; must not block. Nothing is reported back: what is lost makes a lease live longer.
     *
     * @param term in which this member decided it as the leader; applied only in that term (CON-10)
     */
    void propose(LeaseCheckpointRequest checkpoints, long term);
}
