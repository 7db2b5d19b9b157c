package io.kvorum.engine;

import static io.kvorum.engine.EngineWorld.bytes;

import io.kvorum.api.Election;
import io.kvorum.api.Kv;
import io.kvorum.api.Lock;
import io.kvorum.api.RequestContext;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3lockpb.LockRequest;
import java.util.List;

/** The calls that wait in the queue with the name {@code a}. */
enum Wait {
    LOCK,
    CAMPAIGN;

    EngineWorld.Answer<?> begin(EngineWorld engines, long member, long lease, RequestContext caller) {
        return this == LOCK
                ? engines.begin(
                        engines.node(member).service(Lock.class)::lock,
                        LockRequest.newBuilder()
                                .setName(bytes("a"))
                                .setLease(lease)
                                .build(),
                        caller)
                : engines.begin(
                        engines.node(member).service(Election.class)::campaign,
                        CampaignRequest.newBuilder()
                                .setName(bytes("a"))
                                .setLease(lease)
                                .build(),
                        caller);
    }

    /** The keys of the queue, in the order of their leases. */
    static List<String> queue(EngineWorld engines, RequestContext reader) {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(bytes("a/"))
                .setRangeEnd(bytes("a0"))
                .build();
        return engines.call(engines.node(1).service(Kv.class)::range, all, reader).toMessage().getKvsList().stream()
                .map(pair -> pair.getKey().toStringUtf8())
                .toList();
    }
}
