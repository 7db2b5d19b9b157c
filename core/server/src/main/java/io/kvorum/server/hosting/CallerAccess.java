package io.kvorum.server.hosting;

import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.rpc.Need;
import io.kvorum.engine.auth.Callers;
import io.kvorum.engine.auth.KnownCaller;
import io.kvorum.engine.call.Identification;
import io.kvorum.engine.call.Invocation;
import io.kvorum.engine.call.KnownContext;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Keeps the identity of a service's callers while their calls last, and ends the streams of callers who lose it (SVC-11). Any thread. */
final class CallerAccess {
    static final Duration REVIEW_INTERVAL = Duration.ofSeconds(1);

    private final Callers callers;
    private final Set<Permit> open = ConcurrentHashMap.newKeySet();

    CallerAccess(Callers callers) {
        this.callers = callers;
    }

    /** The context in which the service handles a call. */
    RequestContext contextOf(Invocation<?, ?> call) {
        KnownCaller caller = KnownCaller.keep(callers, call.context(), call.caller());
        return caller == null ? call.context() : new KnownContext(call.context(), caller);
    }

    /** Ends the idle streams whose permits no longer hold. */
    void review() {
        open.forEach(Permit::holds);
    }

    /** The permission of one stream's caller. */
    final class Permit {
        private final RequestContext context;
        private final Need need;
        private final Consumer<KvorumException> end;

        Permit(RequestContext context, Need need, Consumer<KvorumException> end) {
            this.context = context;
            this.need = need;
            this.end = end;
        }

        /** Includes the stream in the reviews, until {@link #release}. */
        void hold() {
            open.add(this);
        }

        void release() {
            open.remove(this);
        }

        /** Ends the stream if its caller no longer has what the method needs. */
        boolean holds() {
            try {
                if (need != Need.NOTHING) {
                    Identification.require(callers, context, need);
                }
                return true;
            } catch (KvorumException revoked) {
                end.accept(revoked);
                return false;
            }
        }
    }
}
