package io.kvorum.engine;

import com.google.protobuf.MessageLite;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.engine.auth.Callers;
import io.kvorum.engine.cluster.KnownLeader;
import io.kvorum.engine.health.Monitoring;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.spi.MemberId;
import io.kvorum.state.access.Caller;
import io.kvorum.state.cluster.ClusterState;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What every call is checked for before its own rules, and who makes it (R395). Any thread.
 *
 * <p>A service with rules for requests asks {@link #admits}, looks at the request, and asks then {@link #identify who calls}: a
 * mistake in the request is told to everybody. For others {@link #admit} does both.
 *
 * <p>While users are off a call goes on at once. Else it may have to wait until this member has heard of its token.
 */
final class CallGate {
    /** The RPCs whose services call this gate themselves. */
    static final List<Rpc<?, ?, ?>> OWN_RPCS = Stream.concat(
                    EtcdRpcs.ALL.stream(), Stream.of(Monitoring.CLUSTER_HEALTH))
            .toList();

    /** By the class of the request. Two RPCs with the same one have the same need. */
    private static final Map<Class<?>, Need> NEEDS =
            OWN_RPCS.stream().collect(Collectors.toMap(rpc -> rpc.request().getClass(), Rpc::need, CallGate::same));

    private final MemberId self;
    private final ClusterState cluster;
    private final KnownLeader leader;
    private final Callers callers;
    private final ReadGate gate;
    private final LeaderStreams streams;
    private final boolean data;
    /** @param data whether the calls are about rows: a member whose rows are wrong does not serve them (R320) */
    CallGate(
            MemberId self,
            ClusterState cluster,
            KnownLeader leader,
            Callers callers,
            ReadGate gate,
            LeaderStreams streams,
            boolean data) {
        this.streams = streams;
        this.self = self;
        this.cluster = cluster;
        this.leader = leader;
        this.callers = callers;
        this.gate = gate;
        this.data = data;
    }

    /** Every streaming RPC starts through this. */
    LeaderStreams streams() {
        return streams;
    }

    private static Need same(Need one, Need other) {
        if (one != other) {
            throw new IllegalStateException("two RPCs share a request type but require " + one + " and " + other);
        }
        return one;
    }

    /** Whether this member serves a call that learners do not serve, whoever makes it; if not, the reply has the reason. */
    boolean admits(RequestContext context, Reply<?> reply) {
        if (cluster.view().isLearner(self)) {
            reply.fail(new KvorumException(ErrorCode.NOT_SUPPORTED_FOR_LEARNER));
            return false;
        }
        return admitsAtLearner(context, reply);
    }

    /** The same for a call that learners serve as well (R284). */
    boolean admitsAtLearner(RequestContext context, Reply<?> reply) {
        if (data && cluster.view().isCorrupt(self)) {
            reply.fail(new KvorumException(ErrorCode.CORRUPT));
            return false;
        }
        if (context.requireLeader() && !leader.isKnown()) {
            reply.fail(new KvorumException(ErrorCode.NO_LEADER));
            return false;
        }
        return true;
    }

    /**
     * Lets a call go on that learners do not serve.
     *
     * @param request names the RPC, whose row in {@link EtcdRpcs} says what its callers need
     * @param reply has the reason if it may not
     * @param next gets the caller, on this thread or a lane
     */
    void admit(RequestContext context, MessageLite request, Reply<?> reply, Consumer<Caller> next) {
        if (admits(context, reply)) {
            identify(context, request, reply, next);
        }
    }

    /** The same for a call that is none of etcd's. */
    void admit(RequestContext context, Need need, Reply<?> reply, Consumer<Caller> next) {
        if (admits(context, reply)) {
            identify(context, () -> need, reply, next);
        }
    }

    /** Whether this member serves a call of the v2 API, whose users are not those that are judged here (V2). */
    boolean servesV2(Reply<?> reply) {
        boolean learner = cluster.view().isLearner(self);
        if (learner) {
            reply.fail(new KvorumException(ErrorCode.NOT_SUPPORTED_FOR_LEARNER));
        }
        return !learner;
    }

    /** The same for a call that learners serve as well (R284). */
    void admitAtLearner(RequestContext context, MessageLite request, Reply<?> reply, Consumer<Caller> next) {
        if (admitsAtLearner(context, reply)) {
            identify(context, request, reply, next);
        }
    }

    /**
     * Lets a call go on whose caller may make it.
     *
     * @param request as of {@link #admit}
     * @param reply has the reason if he may not
     * @param next gets the caller, on this thread or a lane
     */
    void identify(RequestContext context, MessageLite request, Reply<?> reply, Consumer<Caller> next) {
        identify(context, () -> NEEDS.get(request.getClass()), reply, next);
    }

    /** @param need asked for only while users are on */
    private void identify(RequestContext context, Supplier<Need> need, Reply<?> reply, Consumer<Caller> next) {
        if (!callers.areAsked()) {
            next.accept(Caller.ANONYMOUS);
        } else {
            awaitToken(context, reply, () -> judge(context, need.get(), reply, next));
        }
    }

    /** Continues when this member has applied the login of the caller's token (R215), or the authenticators have verified it. */
    void awaitToken(RequestContext context, Reply<?> reply, Runnable next) {
        if (callers.areAsked() && callers.isAhead(context)) {
            gate.enterUnlessReadOnly(() -> callers.authenticate(context, reply, next), reply::fail);
        } else {
            callers.authenticate(context, reply, next);
        }
    }

    private void judge(RequestContext context, Need need, Reply<?> reply, Consumer<Caller> next) {
        Caller caller;
        try {
            caller = callers.identify(context);
            switch (need) {
                // Keys are looked at where they are read or written.
                case NOTHING, KEYS -> {}
                case IDENTITY -> callers.rightsOf(caller).requireIdentity();
                case ROOT -> callers.rightsOf(caller).requireRoot();
            }
        } catch (KvorumException refusal) {
            reply.fail(refusal);
            return;
        }
        next.accept(caller);
    }

    /** Runs a check that throws what the caller did wrong; false if it did. */
    static boolean passes(Runnable check, Reply<?> reply) {
        try {
            check.run();
            return true;
        } catch (KvorumException refusal) {
            reply.fail(refusal);
            return false;
        }
    }

    /** The reply of a check of a stream: it never completes, and fails the stream. */
    static <A> Reply<A> refusing(Sink<?> sink) {
        return Reply.of(
                nothing -> {
                    throw new IllegalStateException("a stream check must not produce a response");
                },
                sink::fail);
    }
}
