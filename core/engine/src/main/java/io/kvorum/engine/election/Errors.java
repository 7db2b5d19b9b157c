package io.kvorum.engine.election;

import io.kvorum.api.Reply;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;

/** How these services fail: with etcd's plain texts and one status (R368). */
final class Errors {
    static final String NOT_LEADER = "election: not leader";

    private Errors() {}

    /** A lagging member keeps its status, which sends the client to another member. etcd has no such error. */
    static <T> Reply<T> plain(Reply<T> reply) {
        return Reply.of(
                reply::complete,
                failure -> reply.fail(
                        failure.is(ErrorCode.MEMBER_LAGGING) ? failure : failure.deliveredAs(StatusCode.UNKNOWN)));
    }

    static KvorumException withText(String text) {
        return KvorumException.withText(StatusCode.UNKNOWN, text, Retry.SAFE);
    }
}
