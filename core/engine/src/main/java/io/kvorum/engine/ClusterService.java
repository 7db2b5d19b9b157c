package io.kvorum.engine;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.Header;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.MemberAddResponse;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.MemberListResponse;
import io.kvorum.api.etcdserverpb.MemberPromoteRequest;
import io.kvorum.api.etcdserverpb.MemberPromoteResponse;
import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.api.etcdserverpb.MemberRemoveResponse;
import io.kvorum.api.etcdserverpb.MemberUpdateRequest;
import io.kvorum.api.etcdserverpb.MemberUpdateResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.engine.call.Refusals;
import io.kvorum.engine.call.Routes;
import io.kvorum.engine.cluster.MemberIds;
import io.kvorum.engine.membership.MembershipChanges;
import io.kvorum.engine.membership.PeerUrls;
import io.kvorum.engine.progress.Condition;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.state.access.Caller;
import io.kvorum.state.cluster.ClusterState;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** The members: lists from the state, changes through the log. */
record ClusterService(
        ClusterState cluster,
        MembershipChanges changes,
        ReadGate gate,
        Supplier<Condition> condition,
        Clock clock,
        Supplier<Header> headers) {
    void addTo(Routes routes) {
        routes.unary(MemberAddRequest.class, this::memberAdd)
                .validatedBy(request -> PeerUrls.of(request.getPeerURLsList()));
        routes.unary(MemberRemoveRequest.class, this::memberRemove);
        routes.unary(MemberUpdateRequest.class, this::memberUpdate);
        routes.unary(MemberListRequest.class, this::memberList);
        routes.unary(MemberPromoteRequest.class, this::memberPromote);
    }

    private void memberAdd(
            RequestContext context, Caller caller, MemberAddRequest request, Reply<MemberAddResponse> reply) {
        List<String> urls = PeerUrls.of(request.getPeerURLsList());
        boolean learner = request.getIsLearner();
        MemberId id = MemberIds.added(urls, TimeUnit.MILLISECONDS.toSeconds(clock.wallMilliseconds()));
        Member newcomer = Member.newBuilder()
                .setID(id.value())
                .addAllPeerURLs(urls)
                .setIsLearner(learner)
                .build();
        change(
                new MembershipChange.Add(new io.kvorum.spi.consensus.Member(id, urls, learner)),
                reply,
                members -> MemberAddResponse.newBuilder()
                        .setHeader(header())
                        .setMember(newcomer)
                        .addAllMembers(members)
                        .build());
    }

    private void memberRemove(
            RequestContext context, Caller caller, MemberRemoveRequest request, Reply<MemberRemoveResponse> reply) {
        if (isSomebody(request.getID(), reply)) {
            change(
                    new MembershipChange.Remove(new MemberId(request.getID())),
                    reply,
                    members -> MemberRemoveResponse.newBuilder()
                            .setHeader(header())
                            .addAllMembers(members)
                            .build());
        }
    }

    private void memberUpdate(
            RequestContext context, Caller caller, MemberUpdateRequest request, Reply<MemberUpdateResponse> reply) {
        Reply<?> invalidUrls = Reply.of(none -> {}, refusal -> reply.fail(unlessUnknown(request.getID(), refusal)));
        if (isSomebody(request.getID(), reply)
                && Refusals.passes(() -> PeerUrls.of(request.getPeerURLsList()), invalidUrls)) {
            change(
                    new MembershipChange.UpdateAddresses(
                            new MemberId(request.getID()), PeerUrls.of(request.getPeerURLsList())),
                    reply,
                    members -> MemberUpdateResponse.newBuilder()
                            .setHeader(header())
                            .addAllMembers(members)
                            .build());
        }
    }

    private void memberList(
            RequestContext context, Caller caller, MemberListRequest request, Reply<MemberListResponse> reply) {
        if (request.getLinearizable()) {
            gate.enter(() -> reply.complete(list()), reply::fail);
        } else {
            reply.complete(list());
        }
    }

    private void memberPromote(
            RequestContext context, Caller caller, MemberPromoteRequest request, Reply<MemberPromoteResponse> reply) {
        if (isSomebody(request.getID(), reply)) {
            change(
                    new MembershipChange.Promote(new MemberId(request.getID())),
                    reply,
                    members -> MemberPromoteResponse.newBuilder()
                            .setHeader(header())
                            .addAllMembers(members)
                            .build());
        }
    }

    private <A> void change(MembershipChange change, Reply<A> reply, Function<List<Member>, A> answer) {
        // Only its own removal is answered without waiting until this member has applied it.
        boolean leaves = change instanceof MembershipChange.Remove remove
                && remove.member().value() == headers.get().memberId();
        if (condition.get().lagging() && !leaves) {
            reply.fail(ErrorCode.MEMBER_LAGGING.exception());
            return;
        }
        gate.readOnly()
                .ifPresentOrElse(
                        readOnly -> reply.fail(readOnly.refusal()), () -> changes.change(change, reply.from(answer)));
    }

    private MemberListResponse list() {
        return MemberListResponse.newBuilder()
                .setHeader(header())
                .addAllMembers(cluster.view().members())
                .build();
    }

    /** Without a revision (R20g). */
    private ResponseHeader header() {
        return headers.get().toMessage();
    }

    /** That there is no such member is said before what is wrong with its URLs. */
    private KvorumException unlessUnknown(long id, KvorumException refusal) {
        return cluster.view().find(new MemberId(id)).isPresent()
                ? refusal
                : new KvorumException(ErrorCode.MEMBER_NOT_FOUND);
    }

    /** Nobody has the id 0. */
    private static boolean isSomebody(long id, Reply<?> reply) {
        if (id == 0) {
            reply.fail(new KvorumException(ErrorCode.MEMBER_NOT_FOUND));
        }
        return id != 0;
    }
}
