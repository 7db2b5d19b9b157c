package io.kvorum.engine.apply;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.command.Command;
import io.kvorum.state.part.Handler;

/**
 * What other members pass on to the leader. They have checked it as this one checks what its clients ask; but whoever calls
 * himself a member can send anything, and a command that cannot be applied would end all members, at each start again. Any
 * thread.
 */
final class ForwardedCommands {
    private final ReplicatedState state;

    ForwardedCommands(ReplicatedState state) {
        this.state = state;
    }

    /**
     * Whether this can be a command of another member.
     *
     * @param term the term that the receiver leads
     */
    boolean accepts(MemberId origin, long term, Bytes payload) {
        try {
            Command command = Command.decode(payload);
            return command != null
                    && command.origin() == origin.value()
                    // What only a leader decides is decided by the receiver in its term, and is void in a later one.
                    && command.decidedTerm() < term
                    && Command.isRetryId(command.retryId())
                    && passes(command, state.handlerOf(command));
        } catch (RuntimeException | InvalidProtocolBufferException malformed) {
            return false;
        }
    }

    /** Fails, or says no, if a member would not have let it through to the log. */
    private static <Q extends MessageLite> boolean passes(Command command, Handler<Q, ?> handler)
            throws InvalidProtocolBufferException {
        handler.check().accept(handler.operation().parse(command.request()));
        return !handler.leadersOnly() || command.decidedTerm() > 0;
    }
}
