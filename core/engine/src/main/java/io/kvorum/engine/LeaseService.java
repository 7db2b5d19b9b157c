package io.kvorum.engine;

import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Lease;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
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
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.admission.SpaceCheck;
import io.kvorum.engine.auth.Callers;
import io.kvorum.engine.lease.LeaseReads;
import io.kvorum.state.access.Caller;
import io.kvorum.state.access.Rights;
import io.kvorum.state.access.SortedKeys;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.command.Operations;
import io.kvorum.state.lease.LeaseRules;
import io.kvorum.state.lease.LeaseTable;
import io.kvorum.state.lease.LeasesPart;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Leases: grants and revocations go to the log, everything else past it. */
final class LeaseService implements Lease {
    private final CallGate calls;
    private final Callers callers;
    private final LeaseTable<?> table;
    private final Proposals proposals;
    private final SpaceCheck space;
    private final LeaseRules rules;
    private final LeaseReads reads;
    private final ClusterState cluster;
    private final RandomGenerator random;

    /** @param random safe for any thread */
    LeaseService(
            CallGate calls,
            Callers callers,
            LeaseTable<?> table,
            Proposals proposals,
            SpaceCheck space,
            LeaseRules rules,
            LeaseReads reads,
            ClusterState cluster,
            RandomGenerator random) {
        this.calls = calls;
        this.callers = callers;
        this.table = table;
        this.proposals = proposals;
        this.space = space;
        this.rules = rules;
        this.reads = reads;
        this.cluster = cluster;
        this.random = random;
    }

    @Override
    public void grant(RequestContext context, LeaseGrantRequest request, Reply<LeaseGrantResponse> reply) {
        if (!calls.admits(context, reply) || !space.admits(context, LeasesPart.GRANT_COST, reply)) {
            return;
        }
        calls.identify(context, request, reply, caller -> {
            // Whatever depends on this member's settings or on chance is decided here, before the log.
            LeaseGrantRequest decided = request.toBuilder()
                    .setTTL(rules.grantedLifetime(request.getTTL()))
                    .setID(LeaseRules.grantedId(request.getID(), random))
                    .build();
            if (CallGate.passes(() -> check(decided), reply)) {
                proposals.propose(context, caller, Operations.LEASE_GRANT, decided, reply);
            }
        });
    }

    /** A leader takes nothing from others that this refuses. Only an active alarm is told before (R304). */
    private void check(LeaseGrantRequest decided) {
        if (decided.getTTL() > LeaseRules.LIFETIME_SECONDS_MAX) {
            cluster.view().requireRoomToGrow();
        }
        LeaseRules.checkDecided(decided.getID(), decided.getTTL());
    }

    @Override
    public void revoke(RequestContext context, LeaseRevokeRequest request, Reply<LeaseRevokeResponse> reply) {
        calls.admit(
                context,
                request,
                reply,
                caller -> proposals.propose(context, caller, Operations.LEASE_REVOKE, request, reply));
    }

    @Override
    public KeepAliveStream keepAlive(RequestContext context, Sink<LeaseKeepAliveResponse> sink) {
        return calls.streams().forwarded(context, sink, this::admitRenewals);
    }

    private HeldRenewals admitRenewals(RequestContext context, Sink<LeaseKeepAliveResponse> sink) {
        HeldRenewals stream = new HeldRenewals(context, sink);
        calls.admit(
                context,
                LeaseKeepAliveRequest.getDefaultInstance(),
                CallGate.refusing(sink),
                caller -> stream.begin(reads.keepAlive(context.memory(), lease -> requireWrite(context, lease), sink)));
        return stream;
    }

    /** For each renewal, as a stream may live longer than its caller's rights (R226). */
    private void requireWrite(RequestContext context, long lease) {
        if (callers.areAsked()) {
            callers.rightsOf(callers.identify(context)).requireWriteOfEach(table.keysOf(lease));
        }
    }

    @Override
    public void timeToLive(
            RequestContext context, LeaseTimeToLiveRequest request, Reply<LeaseTimeToLiveResponse> reply) {
        calls.admit(context, request, reply, caller -> {
            Consumer<Rights> need = rights -> {
                if (request.getKeys()) {
                    rights.requireReadOfEach(table.keysOf(request.getID()));
                }
            };
            // Keys may have been attached meanwhile, so that the answer is looked at as well.
            Reply<LeaseTimeToLiveResponse> permitted = callers.permit(caller, need, reply);
            if (permitted != null) {
                reads.timeToLive(request, judged(caller, permitted));
            }
        });
    }

    private Reply<LeaseTimeToLiveResponse> judged(Caller caller, Reply<LeaseTimeToLiveResponse> reply) {
        return Reply.of(
                answer -> {
                    if (CallGate.passes(
                            () -> callers.rightsOf(caller).requireReadOfEach(SortedKeys.of(answer.getKeysList())),
                            reply)) {
                        reply.complete(answer);
                    }
                },
                reply::fail);
    }

    /** The list tells of every lease, so it is for those who may read every key that hangs on one (R226). */
    @Override
    public void leases(RequestContext context, LeaseLeasesRequest request, Reply<LeaseLeasesResponse> reply) {
        calls.admit(context, request, reply, caller -> {
            Reply<LeaseLeasesResponse> permitted = callers.permit(caller, this::requireReadOfAll, reply);
            if (permitted != null) {
                reads.leases(context, request, permitted);
            }
        });
    }

    private void requireReadOfAll(Rights rights) {
        rights.requireIdentity();
        table.forEachLease(rights::requireReadOfEach);
    }

    private static final class HeldRenewals extends HeldStream<LeaseKeepAliveRequest> implements KeepAliveStream {
        HeldRenewals(RequestContext context, Sink<LeaseKeepAliveResponse> sink) {
            super(context, sink);
        }
    }
}
