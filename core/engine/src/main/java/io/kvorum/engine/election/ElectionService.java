package io.kvorum.engine.election;

import com.google.protobuf.ByteString;
import io.kvorum.api.Election;
import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3electionpb.CampaignResponse;
import io.kvorum.api.v3electionpb.LeaderKey;
import io.kvorum.api.v3electionpb.LeaderRequest;
import io.kvorum.api.v3electionpb.LeaderResponse;
import io.kvorum.api.v3electionpb.ProclaimRequest;
import io.kvorum.api.v3electionpb.ProclaimResponse;
import io.kvorum.api.v3electionpb.ResignRequest;
import io.kvorum.api.v3electionpb.ResignResponse;
import io.kvorum.engine.call.Refusals;
import java.util.Optional;

/** Elections among clients (R370-R377). */
public final class ElectionService implements Election {
    private static final String LEADER_MISSING = "\"leader\" field must be provided";

    private final QueueKeys keys;

    public ElectionService(Kv kv, Lease lease, Watch watch, QueueAccess access) {
        this.keys = new QueueKeys(kv, lease, watch, access);
    }

    @Override
    public void campaign(RequestContext context, CampaignRequest request, Reply<CampaignResponse> reply) {
        Reply<CampaignResponse> answer = Errors.plain(reply);
        keys.access().authenticate(context, answer, known -> enter(context, known, request, answer));
    }

    private void enter(
            RequestContext context, RequestContext known, CampaignRequest request, Reply<CampaignResponse> answer) {
        new Candidate(
                        keys,
                        context,
                        known,
                        request.getName(),
                        Optional.of(request.getValue()),
                        answer.from(place -> CampaignResponse.newBuilder()
                                .setHeader(place.header())
                                .setLeader(LeaderKey.newBuilder()
                                        .setName(request.getName())
                                        .setKey(place.key())
                                        .setRev(place.revision())
                                        .setLease(place.lease()))
                                .build()))
                .enter(request.getLease());
    }

    @Override
    public void proclaim(RequestContext context, ProclaimRequest request, Reply<ProclaimResponse> reply) {
        Reply<ProclaimResponse> answer = Errors.plain(reply);
        if (!request.hasLeader()) {
            answer.fail(Errors.withText(LEADER_MISSING));
            return;
        }
        LeaderKey leader = request.getLeader();
        if (leader.getLease() != 0) {
            proclaim(context, leader, request.getValue(), answer);
            return;
        }
        // A key without a lease would lead for ever, whatever becomes of its owner.
        keys.grant(
                context,
                Reply.of(
                        granted -> proclaim(
                                context,
                                leader.toBuilder().setLease(granted.getID()).build(),
                                request.getValue(),
                                answer),
                        answer::fail));
    }

    private void proclaim(RequestContext context, LeaderKey leader, ByteString value, Reply<ProclaimResponse> answer) {
        keys.change(
                context,
                placeOf(leader),
                value,
                Reply.of(
                        changed -> {
                            if (changed.succeeded()) {
                                answer.complete(ProclaimResponse.newBuilder()
                                        .setHeader(changed.header().toMessage())
                                        .build());
                            } else {
                                answer.fail(Errors.withText(Errors.NOT_LEADER));
                            }
                        },
                        answer::fail));
    }

    @Override
    public void resign(RequestContext context, ResignRequest request, Reply<ResignResponse> reply) {
        Reply<ResignResponse> answer = Errors.plain(reply);
        if (!request.hasLeader()) {
            answer.fail(Errors.withText(LEADER_MISSING));
            return;
        }
        keys.leave(
                context,
                placeOf(request.getLeader()),
                answer.from(left -> ResignResponse.newBuilder()
                        .setHeader(left.header().toMessage())
                        .build()));
    }

    private static Candidate.Place placeOf(LeaderKey leader) {
        return new Candidate.Place(
                ResponseHeader.getDefaultInstance(), leader.getKey(), leader.getRev(), leader.getLease(), false);
    }

    @Override
    public void leader(RequestContext context, LeaderRequest request, Reply<LeaderResponse> reply) {
        Reply<LeaderResponse> answer = Errors.plain(reply);
        keys.oldest(
                context,
                request.getName(),
                Reply.of(
                        range -> {
                            RangeResponse found = range.toMessage();
                            if (found.getKvsCount() == 0) {
                                answer.fail(Errors.withText("election: no leader"));
                            } else {
                                answer.complete(LeaderResponse.newBuilder()
                                        .setHeader(found.getHeader())
                                        .setKv(found.getKvs(0))
                                        .build());
                            }
                        },
                        answer::fail));
    }

    @Override
    public void observe(RequestContext context, LeaderRequest request, Sink<LeaderResponse> sink) {
        Reply<?> refusal = Errors.plain(Refusals.of(sink));
        keys.access()
                .authenticate(context, refusal, known -> new Observer(keys, known, request.getName(), sink).start());
    }
}
