package io.kvorum.client;

import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesResponse;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeResponse;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.kvorum.client.error.EtcdException;

/** Leases: lifetimes that keys are attached to. Every call throws {@link EtcdException} without an answer. Any thread. */
public final class LeaseCalls {
    private final Calls calls;

    LeaseCalls(Calls calls) {
        this.calls = calls;
    }

    /** Makes a lease. It expires unless it is renewed: {@link EtcdClient#keep} does both. */
    public LeaseGrantResponse leaseGrant(LeaseGrantRequest request) {
        return calls.write("etcdserverpb.Lease/LeaseGrant", request, LeaseGrantResponse.parser());
    }

    /** Ends a lease, and deletes its keys. */
    public LeaseRevokeResponse leaseRevoke(LeaseRevokeRequest request) {
        return calls.write("etcdserverpb.Lease/LeaseRevoke", request, LeaseRevokeResponse.parser());
    }

    /** Renews a lease once. A TTL of 0 in the response means that the lease does not exist. */
    public LeaseKeepAliveResponse leaseKeepAlive(LeaseKeepAliveRequest request) {
        // Safe to retry, and a stream with one request has one response.
        return calls.read("etcdserverpb.Lease/LeaseKeepAlive", request, LeaseKeepAliveResponse.parser());
    }

    /** Says how long a lease has, and on request which keys. */
    public LeaseTimeToLiveResponse leaseTimeToLive(LeaseTimeToLiveRequest request) {
        return calls.read("etcdserverpb.Lease/LeaseTimeToLive", request, LeaseTimeToLiveResponse.parser());
    }

    /** Lists all leases. */
    public LeaseLeasesResponse leaseLeases(LeaseLeasesRequest request) {
        return calls.read("etcdserverpb.Lease/LeaseLeases", request, LeaseLeasesResponse.parser());
    }
}
