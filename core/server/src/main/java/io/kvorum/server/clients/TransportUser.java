package io.kvorum.server.clients;

import com.google.protobuf.MessageLite;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.engine.auth.KnownCaller;
import io.kvorum.engine.call.Filter;
import io.kvorum.engine.call.Invocation;
import io.kvorum.engine.call.KnownContext;
import io.kvorum.engine.call.Route;
import io.kvorum.formats.log.LogThrottle;
import io.kvorum.spi.runtime.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A transport's own identity. As a filter, it tells the operator when that user lacks a permission. */
final class TransportUser implements Filter {
    private static final Logger LOG = LoggerFactory.getLogger(TransportUser.class);

    private final String transport;
    private final LogThrottle throttle;

    TransportUser(String transport, Clock clock) {
        this.transport = transport;
        this.throttle = new LogThrottle(clock::nanoseconds);
    }

    static RequestContext identify(String transport, RequestContext call) {
        return new KnownContext(call, callerOf(transport));
    }

    /** The name is under the prefix of services, because a new reserved prefix would lock out existing users. */
    private static KnownCaller callerOf(String transport) {
        return KnownCaller.ofService("transport/" + transport);
    }

    @Override
    public <Q extends MessageLite, A> void apply(Invocation<Q, A> call) {
        if (call.kind() != Route.Kind.UNARY || KnownCaller.in(call.context()) == null) {
            call.proceed();
            return;
        }
        Reply<A> reply = call.reply();
        call.proceed(call.context(), Reply.of(reply::complete, error -> {
            if (error.is(ErrorCode.PERMISSION_DENIED)) {
                warn();
            }
            reply.fail(error);
        }));
    }

    private void warn() {
        if (throttle.isDue(transport)) {
            LOG.warn(
                    "the client transport \"{}\" lacks a permission for a request; if its clients should have it, add the user {} with --no-password, and grant it a role",
                    transport,
                    callerOf(transport).user());
        }
    }
}
