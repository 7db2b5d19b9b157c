package io.kvorum.engine;

import io.kvorum.api.Election;
import io.kvorum.api.Lock;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3electionpb.CampaignResponse;
import io.kvorum.api.v3electionpb.LeaderRequest;
import io.kvorum.api.v3electionpb.LeaderResponse;
import io.kvorum.api.v3electionpb.ProclaimRequest;
import io.kvorum.api.v3electionpb.ProclaimResponse;
import io.kvorum.api.v3electionpb.ResignRequest;
import io.kvorum.api.v3electionpb.ResignResponse;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.api.v3lockpb.LockResponse;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.api.v3lockpb.UnlockResponse;

/**
 * Applies the checks that precede every RPC to locks and elections. Their inner calls fail these checks too, but with the status Unknown
 * (R368), after which a client does not try another member.
 */
record GatedRecipes(CallGate calls, Lock locks, Election elections) implements Lock, Election {
    @Override
    public void lock(RequestContext context, LockRequest request, Reply<LockResponse> reply) {
        if (calls.admits(context, reply)) {
            locks.lock(context, request, reply);
        }
    }

    @Override
    public void unlock(RequestContext context, UnlockRequest request, Reply<UnlockResponse> reply) {
        if (calls.admits(context, reply)) {
            locks.unlock(context, request, reply);
        }
    }

    @Override
    public void campaign(RequestContext context, CampaignRequest request, Reply<CampaignResponse> reply) {
        if (calls.admits(context, reply)) {
            elections.campaign(context, request, reply);
        }
    }

    @Override
    public void proclaim(RequestContext context, ProclaimRequest request, Reply<ProclaimResponse> reply) {
        if (calls.admits(context, reply)) {
            elections.proclaim(context, request, reply);
        }
    }

    @Override
    public void leader(RequestContext context, LeaderRequest request, Reply<LeaderResponse> reply) {
        if (calls.admits(context, reply)) {
            elections.leader(context, request, reply);
        }
    }

    @Override
    public void resign(RequestContext context, ResignRequest request, Reply<ResignResponse> reply) {
        if (calls.admits(context, reply)) {
            elections.resign(context, request, reply);
        }
    }

    @Override
    public void observe(RequestContext context, LeaderRequest request, Sink<LeaderResponse> sink) {
        if (calls.admits(context, CallGate.refusing(sink))) {
            calls.streams()
                    .serverStream(context, sink, (call, responses) -> elections.observe(call, request, responses));
        }
    }
}
