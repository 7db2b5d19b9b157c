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
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.api.v3lockpb.LockResponse;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.api.v3lockpb.UnlockResponse;
import java.util.Optional;

/** Locks (R360-R368). */
public final class LockService implements Lock {
    private final QueueKeys keys;

    public LockService(Kv kv, Lease lease, Watch watch, QueueAccess access) {
        this.keys = new QueueKeys(kv, lease, watch, access);
    }

    @Override
    public void lock(RequestContext context, LockRequest request, Reply<LockResponse> reply) {
        Reply<LockResponse> answer = Errors.plain(reply);
        keys.access().authenticate(context, answer, known -> enter(context, known, request, answer));
    }

    private void enter(RequestContext context, RequestContext known, LockRequest request, Reply<LockResponse> answer) {
        new Candidate(
                        keys,
                        context,
                        known,
                        request.getName(),
                        Optional.empty(),
                        answer.from(place -> locked(place.header(), place.key())))
                .enter(request.getLease());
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
