package io.kvorum.transport.http.v2.auth;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.transport.http.exchange.HttpExchange;
import io.kvorum.transport.http.exchange.HttpStatus;
import io.kvorum.transport.http.v2.document.FailedCalls;
import io.kvorum.transport.http.v2.document.MessageAnswers;

/** Stands before what only {@code root} may do while users are switched on (V172, V204). */
public record Guard(AuthV2 auth) {
    /** What is told to who may not. */
    public static final String REFUSAL = "Insufficient credentials";

    /** Goes on, or answers. */
    public void admit(HttpExchange exchange, RequestContext context, Runnable then) {
        auth.mayManage(
                context,
                Logins.of(exchange),
                Reply.of(
                        allowed -> {
                            if (allowed) {
                                then.run();
                            } else {
                                exchange.answer(MessageAnswers.anonymous(HttpStatus.UNAUTHORIZED, REFUSAL));
                            }
                        },
                        failure -> exchange.answer(FailedCalls.response(failure, MessageAnswers::anonymous))));
    }
}
