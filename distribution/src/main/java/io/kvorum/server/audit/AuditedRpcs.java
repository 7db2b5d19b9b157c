package io.kvorum.server.audit;

import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.v2.AuthAnswer;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyError;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.server.clients.ServiceInterceptor;
import io.kvorum.server.logging.JsonLine;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.state.txn.TxnExecutor;
import java.time.Instant;
import java.util.Set;
import java.util.function.Function;

/**
 * Writes a line for each call that changes something or is to open a door, when it has been answered. Streams are not audited:
 * they read, renew leases, or copy the data.
 *
 * @param users name of the user who makes a call; empty if nobody knows it
 */
public record AuditedRpcs(AuditLog log, Clock clock, Function<RequestContext, String> users)
        implements ServiceInterceptor {
    /** Those that change nothing. What is not known here may. */
    private static final Set<String> READS = Set.of(
            "AuthStatus",
            "Hash",
            "HashKV",
            "Leader",
            "LeaseLeases",
            "LeaseTimeToLive",
            "MemberList",
            "Range",
            "RoleGet",
            "RoleList",
            "Status",
            "UserGet",
            "UserList");

    @Override
    public KeysV2 intercept(KeysV2 keys) {
        return new AuditedKeysV2(keys, this);
    }

    @Override
    public AuthV2 intercept(AuthV2 auth) {
        return new AuditedAuthV2(auth, this);
    }

    @Override
    public <S, Q extends Message, A> Rpc<S, Q, A> intercept(Rpc<S, Q, A> rpc) {
        if (!(rpc.call() instanceof Rpc.Unary<S, Q, A> call)
                || READS.contains(rpc.method().getName())) {
            return rpc;
        }
        Rpc.Unary<S, Q, A> audited = (service, context, request, reply) -> call.call(
                service,
                context,
                request,
                isRead(request) ? reply : audited(rpc.method().getFullName(), context, request, reply));
        return rpc.withCall(audited);
    }

    private static boolean isRead(Message request) {
        return request instanceof TxnRequest txn && TxnExecutor.isReadOnly(txn)
                || request instanceof AlarmRequest alarm && alarm.getAction() == AlarmRequest.AlarmAction.GET;
    }

    /** The same reply, with a line when it gets its answer. */
    <A> Reply<A> audited(String call, RequestContext context, Message request, Reply<A> reply) {
        JsonLine line = new JsonLine()
                .text("ts", Instant.ofEpochMilli(clock.wallMilliseconds()).toString())
                .text("peer", context.peerAddress())
                .text("call", call)
                .open("request");
        AuditedFields.write(line, request);
        line.close();
        // Before the call, which may end what he is known by; after it, if this member had not heard of his token yet.
        String known = users.apply(context);
        Runnable addUser = () -> line.text("user", known.isEmpty() ? users.apply(context) : known);
        return Reply.of(
                answer -> {
                    addUser.run();
                    writeResult(line, answer);
                    log.add(line.end());
                    reply.complete(answer);
                },
                failure -> {
                    addUser.run();
                    log.add(line.text("result", failure.status().name())
                            .text("error", failure.text())
                            .end());
                    reply.fail(failure);
                });
    }

    private static void writeResult(JsonLine line, Object answer) {
        if (answer instanceof KeyAnswer.Refusal refusal && refusal.error() == KeyError.UNAUTHORIZED) {
            line.text("result", StatusCode.PERMISSION_DENIED.name());
        } else if (answer instanceof KeyAnswer.Refusal refusal) {
            // Its cause may show a value.
            line.text("result", refusal.error().name())
                    .text("error", refusal.error().message());
        } else if (answer instanceof AuthAnswer.Refusal refusal) {
            line.text("result", refusal.reason().name()).text("error", refusal.text());
        } else if (Boolean.FALSE.equals(answer)) {
            line.text("result", StatusCode.PERMISSION_DENIED.name());
        } else {
            line.text("result", StatusCode.OK.name());
        }
        if (answer instanceof TxnAnswer txn) {
            line.text("branch", txn.succeeded() ? "success" : "failure");
        }
    }
}
