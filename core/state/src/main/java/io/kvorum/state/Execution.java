package io.kvorum.state;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.access.Rights;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.cluster.ClusterView;
import io.kvorum.state.command.Command;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Outcome;
import io.kvorum.state.part.Turn;
import io.kvorum.state.retry.RetryWindow;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way of every command to its {@link Handler}: corruption, what admission would have refused, the caller's rights,
 * whether it came before, space, then the handler itself. Apply lane only.
 *
 * <p>Total: whatever stands in the log has an outcome.
 */
final class Execution {
    private static final Logger LOGGER = LoggerFactory.getLogger(Execution.class);

    private final ClusterState cluster;
    private final Supplier<AuthView> users;
    private final RetryWindow retries;

    /** @param users as of the entry before */
    Execution(ClusterState cluster, Supplier<AuthView> users, RetryWindow retries) {
        this.cluster = cluster;
        this.users = users;
        this.retries = retries;
    }

    /**
     * Executes one command.
     *
     * @param parsed the request if this member has it parsed already, else null
     */
    <Q extends MessageLite, A> Outcome<A> execute(Handler<Q, A> handler, Command command, Q parsed, Turn turn) {
        try {
            Q request = parsed != null && handler.operation().textless()
                    ? parsed
                    : handler.operation().parse(command.request());
            if (!handler.duringCorruption()) {
                cluster.view().requireSoundness();
            }
            handler.check().accept(request);
            Rights rights = users.get().rightsOf(command.caller());
            if (rights != Rights.ALL) {
                handler.permission().require(request, rights);
            }
            if (!command.retryId().isEmpty()) {
                return retries.once(handler, command, request, turn, () -> requireSpace(handler, request));
            }
            requireSpace(handler, request);
            return handler.execution().execute(request, turn);
        } catch (KvorumException refused) {
            return new Outcome.Refused<>(refused);
        } catch (InvalidProtocolBufferException malformed) {
            LOGGER.warn("cannot parse a request in the log ({}); it has no effect", handler.operation(), malformed);
            // Nobody waits for it: what a member encodes does parse.
            return new Outcome.Refused<>(
                    KvorumException.withText(StatusCode.INVALID_ARGUMENT, "cannot parse the request", Retry.NEVER));
        }
    }

    private <Q extends MessageLite> void requireSpace(Handler<Q, ?> handler, Q request) {
        ClusterView view = cluster.view();
        if (!view.alarms().isEmpty() && handler.cost().applyAsLong(request) > 0) {
            view.requireSpace();
        }
    }
}
