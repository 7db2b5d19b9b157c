package io.kvorum.engine.election;

import com.google.protobuf.ByteString;
import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.Lock;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Watch;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.api.v3lockpb.LockResponse;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.api.v3lockpb.UnlockResponse;
import java.util.Optional;

/** Locks (R360-R368). */
public final class LockService implements Lock {
    private final QueueKeys keys;
    private final QueueAccess access;

    public LockService(Kv kv, Lease lease, Watch watch, QueueAccess access) {
        this.keys = new QueueKeys(kv, lease, watch);
        this.access = access;
    }

    @Override
    public void lock(RequestContext context, LockRequest request, Reply<LockResponse> reply) {
        Reply<LockResponse> answer = Errors.plain(reply);
        access.authenticate(context, answer, known -> enter(context, known, request, answer));
    }

    private void enter(RequestContext context, RequestContext known, LockRequest request, Reply<LockResponse> answer) {
        new Candidate(
                        keys,
                        context,
                        known,
                        request.getName(),
                        Optional.empty(),
                        Reply.of(place -> confirm(known, place, answer), answer::fail))
                .enter(request.getLease());
    }

    /** The lease may have ended while the call waited. */
    private void confirm(RequestContext context, Candidate.Place place, Reply<LockResponse> reply) {
        if (!place.waited()) {
            reply.complete(locked(place.header(), place.key()));
            return;
        }
        RangeRequest own = RangeRequest.newBuilder().setKey(place.key()).build();
        keys.kv()
                .range(
                        context.detached(),
                        own,
                        Reply.of(
                                answer -> {
                                    RangeResponse found = answer.toMessage();
                                    if (found.getKvsCount() == 0) {
                                        reply.fail(Errors.withText("mutex: session is expired"));
                                    } else {
                                        reply.complete(locked(found.getHeader(), place.key()));
                                    }
                                },
                                reply::fail));
    }

    private static LockResponse locked(ResponseHeader header, ByteString key) {
        return LockResponse.newBuilder().setHeader(header).setKey(key).build();
    }

    @Override
    public void unlock(RequestContext context, UnlockRequest request, Reply<UnlockResponse> reply) {
        Reply<UnlockResponse> answer = Errors.plain(reply);
        if (request.getKey().isEmpty()) {
            answer.fail(new KvorumException(ErrorCode.EMPTY_KEY));
            return;
        }
        DeleteRangeRequest delete =
                DeleteRangeRequest.newBuilder().setKey(request.getKey()).build();
        keys.kv()
                .deleteRange(
                        context,
                        delete,
                        answer.from(deleted -> UnlockResponse.newBuilder()
                                .setHeader(deleted.header().toMessage())
                                .build()));
    }
}
