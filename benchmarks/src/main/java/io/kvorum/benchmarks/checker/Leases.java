package io.kvorum.benchmarks.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesResponse;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseStatus;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.recording.Methods;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the target's leases as they were in the recording. They never expire by themselves. A recording does not show grants that
 * bypassed the proxy, or the expiry of a lease without keys, so these are made up for when a call or an event reveals them.
 */
final class Leases {
    static final long TTL_SECONDS = TimeUnit.DAYS.toSeconds(365);

    private final Endpoint target;
    private final Set<Long> granted = new HashSet<>();

    Leases(Endpoint target) {
        this.target = target;
        var loaded = (LeaseLeasesResponse) target.admin(Methods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance());
        loaded.getLeasesList().forEach(lease -> granted.add(lease.getID()));
    }

    /** Grants a lease unless it exists. Returns true, like {@link #expire} after a success. */
    boolean grant(long id) {
        if (id != 0 && granted.add(id)) {
            target.admin(
                    Methods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL_SECONDS).build());
        }
        return true;
    }

    /** Revokes a lease if it has exactly these keys, and returns whether it is gone. */
    boolean expire(long id, List<ByteString> keys) {
        if (granted.contains(id)) {
            Message request =
                    LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build();
            if (!Translation.sorted(
                            ((LeaseTimeToLiveResponse) target.admin(Methods.LEASE_TIME_TO_LIVE, request)).getKeysList())
                    .equals(keys)) {
                return false;
            }
            target.admin(
                    Methods.LEASE_REVOKE,
                    LeaseRevokeRequest.newBuilder().setID(id).build());
            granted.remove(id);
        }
        return true;
    }

    /** Prepares for a recorded call. Returns false if it found a lease gone whose keys are deleted only at a later revision. */
    boolean prepare(Exchange call, Message request, Message response) {
        if (call.error().contains("lease not found")) {
            return Messages.parts(request).mapToLong(Leases::leaseOf).allMatch(id -> expire(id, List.of()));
        } else if (!call.status.isOk()) {
            return !call.error().contains("lease already exists") || grant(leaseOf(request));
        } else if (response instanceof LeaseGrantResponse grant) {
            return expire(grant.getID(), List.of());
        } else if (response instanceof LeaseKeepAliveResponse renewal) {
            return renewal.getTTL() > 0 ? grant(renewal.getID()) : expire(renewal.getID(), List.of());
        } else if (response instanceof LeaseTimeToLiveResponse lease) {
            return lease.getGrantedTTL() > 0 ? grant(lease.getID()) : expire(lease.getID(), List.of());
        } else if (response instanceof LeaseLeasesResponse list) {
            Set<Long> listed =
                    list.getLeasesList().stream().map(LeaseStatus::getID).collect(Collectors.toSet());
            listed.forEach(this::grant);
            return List.copyOf(granted).stream().allMatch(id -> listed.contains(id) || expire(id, List.of()));
        }
        return !(request instanceof LeaseRevokeRequest revocation) || grant(revocation.getID());
    }

    /** Takes note of a call that has succeeded on the target. */
    void sent(Message request) {
        if (request instanceof LeaseGrantRequest grant) {
            granted.add(grant.getID());
        } else if (request instanceof LeaseRevokeRequest revocation) {
            granted.remove(revocation.getID());
        }
    }

    /** Returns the lease that a request names, or 0. */
    static long leaseOf(Message request) {
        return request instanceof Compare
                ? 0
                : Stream.of("ID", "lease")
                        .map(request.getDescriptorForType()::findFieldByName)
                        .filter(Objects::nonNull)
                        .mapToLong(field -> (Long) request.getField(field))
                        .sum();
    }
}
