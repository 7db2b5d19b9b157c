package io.kvorum.engine;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyError;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.api.v2pb.KeyWriteRequest;
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.admission.SpaceCheck;
import io.kvorum.engine.call.MemberCondition;
import io.kvorum.engine.call.Refusals;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.engine.v2.Waiters;
import io.kvorum.engine.v2.auth.Authorization;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Operations;
import io.kvorum.state.v2.KeysV2Part;

/**
 * The keys of the v2 API: changes go to the log, reads and waits past it. While its users are switched on, each call is judged first.
 *
 * <p>Bound: the tree is in memory, and takes no more than {@code treeBytesMax}; changes that add to it are refused then.
 */
final class KeysV2Service implements KeysV2 {
    /** As etcd words it. */
    private static final String REFUSAL = "Insufficient credentials";

    private static final String CLOSED =
            REFUSAL + ": v3 authentication is enabled, so root must set up the users of the"
                    + " v2 API; see 'Users of the v2 API' in docs/security.md";

    private final MemberCondition member;
    private final Authorization authorization;
    private final Proposals proposals;
    private final SpaceCheck space;
    private final ReadGate gate;
    private final KeysV2Part keys;
    private final Waiters waiters;
    private final Clock clock;
    private final long treeBytesMax;

    KeysV2Service(
            MemberCondition member,
            Authorization authorization,
            Proposals proposals,
            SpaceCheck space,
            ReadGate gate,
            KeysV2Part keys,
            Waiters waiters,
            Clock clock,
            long treeBytesMax) {
        this.member = member;
        this.authorization = authorization;
        this.proposals = proposals;
        this.space = space;
        this.gate = gate;
        this.keys = keys;
        this.waiters = waiters;
        this.clock = clock;
        this.treeBytesMax = treeBytesMax;
    }

    @Override
    public void read(RequestContext context, Read request, Reply<KeyAnswer> reply) {
        judge(
                context,
                new AuthV2.KeyUse(request.path(), false, request.recursive()),
                Reply.of(reply::complete, reply::fail),
                () -> readPermitted(context, request, reply));
    }

    private void readPermitted(RequestContext context, Read request, Reply<KeyAnswer> reply) {
        if (!member.servesV2(reply)) {
            return;
        }
        if (!request.quorum()) {
            reply.complete(
                    keys.read(request, clock.wallMilliseconds(), context.memory()::take, context.memory()::give));
            return;
        }
        gate.enter(
                () -> reply.complete(
                        keys.read(request, clock.wallMilliseconds(), context.memory()::take, context.memory()::give)),
                reply::fail);
    }

    @Override
    public void write(RequestContext context, KeyWriteRequest request, Reply<KeyAnswer> reply) {
        judge(
                context,
                new AuthV2.KeyUse(request.getPath(), true, request.getRecursive()),
                Reply.of(reply::complete, reply::fail),
                () -> writePermitted(context, request, reply));
    }

    private void writePermitted(RequestContext context, KeyWriteRequest request, Reply<KeyAnswer> reply) {
        long cost = KeysV2Part.cost(request);
        if (member.servesV2(reply)
                && Refusals.passes(() -> check(request, cost), reply)
                && space.admit(context, cost, reply)) {
            // The users of v3 mean nothing here.
            proposals.propose(context, Caller.INTERNAL, Operations.V2_KEY_WRITE, request, reply);
        }
    }

    /** @param refusal gets the answer for somebody who may not */
    private void judge(
            RequestContext context, AuthV2.KeyUse use, Reply<KeyAnswer.Refusal> refusal, Runnable permitted) {
        authorization.mayUse(
                context,
                Authorization.loginOf(context),
                use,
                Reply.of(
                        allowed -> {
                            if (allowed) {
                                permitted.run();
                            } else {
                                refusal.complete(new KeyAnswer.Refusal(
                                        KeyError.UNAUTHORIZED, authorization.isClosed() ? CLOSED : REFUSAL, 0));
                            }
                        },
                        refusal::fail));
    }

    private void check(KeyWriteRequest request, long cost) {
        KeysV2Part.check(request);
        if (cost > 0 && keys.bytes() + cost > treeBytesMax) {
            throw KvorumException.withText(
                    StatusCode.RESOURCE_EXHAUSTED,
                    "the v2 API's keys have reached their memory limit of " + treeBytesMax + " bytes; delete some keys",
                    Retry.NEVER);
        }
    }

    @Override
    public void await(RequestContext context, Wait request, Sink<KeyAnswer> sink) {
        Reply<KeyAnswer.Refusal> refusal = Reply.of(
                refused -> {
                    sink.offer(refused);
                    sink.complete();
                },
                sink::fail);
        Sink<KeyAnswer> guarded = authorization.guard(sink);
        judge(context, new AuthV2.KeyUse(request.path(), false, request.recursive()), refusal, () -> {
            if (member.servesV2(Refusals.of(sink))) {
                waiters.await(context, request, guarded);
            }
        });
    }
}
