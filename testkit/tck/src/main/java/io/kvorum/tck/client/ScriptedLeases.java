package io.kvorum.tck.client;

import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Lease;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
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

/** Leases that never expire: each is granted as requested and renewed for ten seconds, and none can be revoked. */
final class ScriptedLeases implements Lease {
    private static final int RENEWED_SECONDS = 10;

    @Override
    public void grant(RequestContext context, LeaseGrantRequest request, Reply<LeaseGrantResponse> reply) {
        reply.complete(LeaseGrantResponse.newBuilder()
                .setID(request.getID())
                .setTTL(request.getTTL())
                .build());
    }

    @Override
    public void revoke(RequestContext context, LeaseRevokeRequest request, Reply<LeaseRevokeResponse> reply) {
        reply.fail(ErrorCode.LEASE_NOT_FOUND.exception());
    }

    @Override
    public KeepAliveStream keepAlive(RequestContext context, Sink<LeaseKeepAliveResponse> sink) {
        return new KeepAliveStream() {
            @Override
            public void request(LeaseKeepAliveRequest request) {
                sink.offer(LeaseKeepAliveResponse.newBuilder()
                        .setID(request.getID())
                        .setTTL(RENEWED_SECONDS)
                        .build());
            }

            @Override
            public void halfClose() {
                sink.complete();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void timeToLive(
            RequestContext context, LeaseTimeToLiveRequest request, Reply<LeaseTimeToLiveResponse> reply) {
        reply.complete(LeaseTimeToLiveResponse.newBuilder().setTTL(-1).build());
    }

    @Override
    public void leases(RequestContext context, LeaseLeasesRequest request, Reply<LeaseLeasesResponse> reply) {
        reply.complete(LeaseLeasesResponse.getDefaultInstance());
    }
}
