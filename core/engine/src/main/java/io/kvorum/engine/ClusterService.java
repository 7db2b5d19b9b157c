package io.kvorum.engine;

import io.kvorum.api.Cluster;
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
import io.kvorum.engine.cluster.MemberIds;
import io.kvorum.engine.membership.MembershipChanges;
import io.kvorum.engine.membership.PeerUrls;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.state.cluster.ClusterState;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The members: lists from the state, changes through the log. */
final class ClusterService implements Cluster {
    private final CallGate calls;
    private final ClusterState cluster;
    private final MembershipChanges changes;
    private final ReadGate gate;
    private final Clock clock;
    private final Supplier<Header> header;

    ClusterService(
            CallGate calls,
            ClusterState cluster,
            MembershipChanges changes,
            ReadGate gate,
            Clock clock,
            Supplier<Header> header) {
        this.calls = calls;
        this.cluster = cluster;
        this.changes = changes;
        this.gate = gate;
        this.clock = clock;
        this.header = header;
    }

    @Override
    public void memberAdd(RequestContext context, MemberAddRequest request, Reply<MemberAddResponse> reply) {
        List<String> urls = calls.admits(context, reply) ? peerUrls(request.getPeerURLsList(), reply::fail) : null;
        if (urls != null) {
            calls.identify(context, request, reply, caller -> add(urls, request.getIsLearner(), reply));
        }
    }

    private void add(List<String> urls, boolean learner, Reply<MemberAddResponse> reply) {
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

    @Override
    public void memberRemove(RequestContext context, MemberRemoveRequest request, Reply<MemberRemoveResponse> reply) {
        calls.admit(context, request, reply, caller -> {
            if (isSomebody(request.getID(), reply)) {
                change(
                        new MembershipChange.Remove(new MemberId(request.getID())),
                        reply,
                        members -> MemberRemoveResponse.newBuilder()
                                .setHeader(header())
                                .addAllMembers(members)
                                .build());
            }
        });
    }

    @Override
    public void memberUpdate(RequestContext context, MemberUpdateRequest request, Reply<MemberUpdateResponse> reply) {
        calls.admit(context, request, reply, caller -> {
            List<String> urls = isSomebody(request.getID(), reply)
                    ? peerUrls(
                            request.getPeerURLsList(), refusal -> reply.fail(unlessUnknown(request.getID(), refusal)))
                    : null;
            if (urls != null) {
                change(
                        new MembershipChange.UpdateAddresses(new MemberId(request.getID()), urls),
                        reply,
                        members -> MemberUpdateResponse.newBuilder()
                                .setHeader(header())
                                .addAllMembers(members)
                                .build());
            }
        });
    }

    @Override
    public void memberList(RequestContext context, MemberListRequest request, Reply<MemberListResponse> reply) {
        calls.admit(context, request, reply, caller -> {
            if (request.getLinearizable()) {
                gate.enter(() -> reply.complete(list()), reply::fail);
            } else {
                reply.complete(list());
            }
        });
    }

    @Override
    public void memberPromote(
            RequestContext context, MemberPromoteRequest request, Reply<MemberPromoteResponse> reply) {
        calls.admit(context, request, reply, caller -> {
            if (isSomebody(request.getID(), reply)) {
                change(
                        new MembershipChange.Promote(new MemberId(request.getID())),
                        reply,
                        members -> MemberPromoteResponse.newBuilder()
                                .setHeader(header())
                                .addAllMembers(members)
                                .build());
            }
        });
    }

    private <A> void change(MembershipChange change, Reply<A> reply, Function<List<Member>, A> answer) {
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
        return header.get().toMessage();
    }

    /** The URLs in order, or null if they were refused. */
    private static List<String> peerUrls(List<String> given, Consumer<KvorumException> refused) {
        try {
            return PeerUrls.of(given);
        } catch (KvorumException refusal) {
            refused.accept(refusal);
            return null;
        }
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
