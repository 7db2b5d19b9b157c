package io.kvorum.client.recipe;

import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import java.time.Duration;

/** The leases that recipes create for themselves. */
final class Leases {
    static final Duration DEFAULT_TTL = Duration.ofSeconds(10);

    private Leases() {}

    static Duration checkTtl(Duration ttl) {
        if (ttl.toSeconds() < 1) {
            throw new IllegalArgumentException("the TTL must be at least one second, but is " + ttl);
        }
        return ttl;
    }

    /** A lease whose response was lost has no keys and expires by itself, so retrying is safe. */
    static KeptLease grant(EtcdClient client, Duration ttl, Deadline deadline) throws InterruptedException {
        return Retries.call(client, deadline, () -> client.keep(ttl));
    }

    /** Stops renewing the lease and deletes its keys. If that fails, the lease expires within its TTL, so nothing is thrown. */
    static void revoke(EtcdClient client, KeptLease lease, Duration timeout) {
        lease.close();
        LeaseRevokeRequest request =
                LeaseRevokeRequest.newBuilder().setID(lease.id()).build();
        try {
            Retries.cleanUp(client, timeout, limited -> limited.lease().leaseRevoke(request));
        } catch (EtcdException goneOrUnreachable) {
            // Either way the keys are deleted without this request.
        }
    }
}
