package io.kvorum.engine.call;

import com.google.protobuf.Message;
import io.kvorum.api.Auth;
import io.kvorum.api.Cluster;
import io.kvorum.api.Election;
import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.Lock;
import io.kvorum.api.Maintenance;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.DeleteRangeAnswer;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.RangeStreamAnswer;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmResponse;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthDisableResponse;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthEnableResponse;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddResponse;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteResponse;
import io.kvorum.api.etcdserverpb.AuthRoleGetRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGetResponse;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionResponse;
import io.kvorum.api.etcdserverpb.AuthRoleListRequest;
import io.kvorum.api.etcdserverpb.AuthRoleListResponse;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionResponse;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.AuthStatusResponse;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddResponse;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordResponse;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteResponse;
import io.kvorum.api.etcdserverpb.AuthUserGetRequest;
import io.kvorum.api.etcdserverpb.AuthUserGetResponse;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleResponse;
import io.kvorum.api.etcdserverpb.AuthUserListRequest;
import io.kvorum.api.etcdserverpb.AuthUserListResponse;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleResponse;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.CompactionResponse;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DefragmentResponse;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.DowngradeRequest;
import io.kvorum.api.etcdserverpb.DowngradeResponse;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashKVResponse;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.api.etcdserverpb.HashResponse;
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
import io.kvorum.api.etcdserverpb.MoveLeaderRequest;
import io.kvorum.api.etcdserverpb.MoveLeaderResponse;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.SnapshotRequest;
import io.kvorum.api.etcdserverpb.SnapshotResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** etcd's typed service interfaces. Each method only finds its route, by the type of its request. */
final class EtcdFacade implements Kv, Watch, Lease, Cluster, Auth, Maintenance, Lock, Election {
    private final Calls calls;
    private final Map<Class<?>, Route<?, ?>> unary = new HashMap<>();
    private final Map<Class<?>, Route<?, ?>> streams = new HashMap<>();

    EtcdFacade(Calls calls, List<Routes.Row<?, ?>> rows) {
        this.calls = calls;
        for (Routes.Row<?, ?> row : rows) {
            (row.route().kind == Route.Kind.UNARY ? unary : streams)
                    .put(row.rpc().request().getClass(), row.route());
        }
    }

    private <Q extends Message, A> void unary(RequestContext context, Q request, Reply<A> reply) {
        calls.unary(routeOf(request, unary), context, request, reply);
    }

    private <Q extends Message, A> Invocation<Q, A> stream(RequestContext context, Q request, Sink<A> sink) {
        return calls.stream(routeOf(request, streams), context, request, sink);
    }

    @SuppressWarnings("unchecked") // a route has the types of its RPC's method
    private static <Q extends Message, A> Route<Q, A> routeOf(Q request, Map<Class<?>, Route<?, ?>> routes) {
        return (Route<Q, A>) Objects.requireNonNull(routes.get(request.getClass()), "the RPC has no route");
    }

    @Override
    public void range(RequestContext context, RangeRequest request, Reply<RangeAnswer> reply) {
        unary(context, request, reply);
    }

    @Override
    public void rangeStream(RequestContext context, RangeRequest request, Sink<RangeStreamAnswer> sink) {
        stream(context, request, sink).proceed(context, sink);
    }

    @Override
    public void put(RequestContext context, PutRequest request, Reply<PutAnswer> reply) {
        unary(context, request, reply);
    }

    @Override
    public void deleteRange(RequestContext context, DeleteRangeRequest request, Reply<DeleteRangeAnswer> reply) {
        unary(context, request, reply);
    }

    @Override
    public void txn(RequestContext context, TxnRequest request, Reply<TxnAnswer> reply) {
        unary(context, request, reply);
    }

    @Override
    public void compact(RequestContext context, CompactionRequest request, Reply<CompactionResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public WatchStream open(RequestContext context, Sink<WatchAnswer> sink) {
        return stream(context, WatchRequest.getDefaultInstance(), sink).open(new Watches(context, sink), sink);
    }

    @Override
    public void grant(RequestContext context, LeaseGrantRequest request, Reply<LeaseGrantResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void revoke(RequestContext context, LeaseRevokeRequest request, Reply<LeaseRevokeResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public KeepAliveStream keepAlive(RequestContext context, Sink<LeaseKeepAliveResponse> sink) {
        return stream(context, LeaseKeepAliveRequest.getDefaultInstance(), sink)
                .open(new Renewals(context, sink), sink);
    }

    @Override
    public void timeToLive(
            RequestContext context, LeaseTimeToLiveRequest request, Reply<LeaseTimeToLiveResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void leases(RequestContext context, LeaseLeasesRequest request, Reply<LeaseLeasesResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void memberAdd(RequestContext context, MemberAddRequest request, Reply<MemberAddResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void memberRemove(RequestContext context, MemberRemoveRequest request, Reply<MemberRemoveResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void memberUpdate(RequestContext context, MemberUpdateRequest request, Reply<MemberUpdateResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void memberList(RequestContext context, MemberListRequest request, Reply<MemberListResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void memberPromote(
            RequestContext context, MemberPromoteRequest request, Reply<MemberPromoteResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void authEnable(RequestContext context, AuthEnableRequest request, Reply<AuthEnableResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void authDisable(RequestContext context, AuthDisableRequest request, Reply<AuthDisableResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void authStatus(RequestContext context, AuthStatusRequest request, Reply<AuthStatusResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void authenticate(RequestContext context, AuthenticateRequest request, Reply<AuthenticateResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void userAdd(RequestContext context, AuthUserAddRequest request, Reply<AuthUserAddResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void userGet(RequestContext context, AuthUserGetRequest request, Reply<AuthUserGetResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void userList(RequestContext context, AuthUserListRequest request, Reply<AuthUserListResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void userDelete(RequestContext context, AuthUserDeleteRequest request, Reply<AuthUserDeleteResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void userChangePassword(
            RequestContext context,
            AuthUserChangePasswordRequest request,
            Reply<AuthUserChangePasswordResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void userGrantRole(
            RequestContext context, AuthUserGrantRoleRequest request, Reply<AuthUserGrantRoleResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void userRevokeRole(
            RequestContext context, AuthUserRevokeRoleRequest request, Reply<AuthUserRevokeRoleResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void roleAdd(RequestContext context, AuthRoleAddRequest request, Reply<AuthRoleAddResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void roleGet(RequestContext context, AuthRoleGetRequest request, Reply<AuthRoleGetResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void roleList(RequestContext context, AuthRoleListRequest request, Reply<AuthRoleListResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void roleDelete(RequestContext context, AuthRoleDeleteRequest request, Reply<AuthRoleDeleteResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void roleGrantPermission(
            RequestContext context,
            AuthRoleGrantPermissionRequest request,
            Reply<AuthRoleGrantPermissionResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void roleRevokePermission(
            RequestContext context,
            AuthRoleRevokePermissionRequest request,
            Reply<AuthRoleRevokePermissionResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void alarm(RequestContext context, AlarmRequest request, Reply<AlarmResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void status(RequestContext context, StatusRequest request, Reply<StatusResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void defragment(RequestContext context, DefragmentRequest request, Reply<DefragmentResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void hash(RequestContext context, HashRequest request, Reply<HashResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void hashKv(RequestContext context, HashKVRequest request, Reply<HashKVResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void snapshot(RequestContext context, SnapshotRequest request, Sink<SnapshotResponse> sink) {
        stream(context, request, sink).proceed(context, sink);
    }

    @Override
    public void moveLeader(RequestContext context, MoveLeaderRequest request, Reply<MoveLeaderResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void downgrade(RequestContext context, DowngradeRequest request, Reply<DowngradeResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void lock(RequestContext context, LockRequest request, Reply<LockResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void unlock(RequestContext context, UnlockRequest request, Reply<UnlockResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void campaign(RequestContext context, CampaignRequest request, Reply<CampaignResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void proclaim(RequestContext context, ProclaimRequest request, Reply<ProclaimResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void leader(RequestContext context, LeaderRequest request, Reply<LeaderResponse> reply) {
        unary(context, request, reply);
    }

    @Override
    public void observe(RequestContext context, LeaderRequest request, Sink<LeaderResponse> sink) {
        stream(context, request, sink).proceed(context, sink);
    }

    @Override
    public void resign(RequestContext context, ResignRequest request, Reply<ResignResponse> reply) {
        unary(context, request, reply);
    }

    private static final class Watches extends HeldStream<WatchRequest> implements WatchStream {
        Watches(RequestContext context, Sink<?> sink) {
            super(context, sink);
        }
    }

    private static final class Renewals extends HeldStream<LeaseKeepAliveRequest> implements KeepAliveStream {
        Renewals(RequestContext context, Sink<?> sink) {
            super(context, sink);
        }
    }
}
