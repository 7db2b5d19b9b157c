package io.kvorum.state.command;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.util.Optional;

/**
 * One kind of replicated request.
 *
 * <p>A member that meets a code it does not know stops: to skip what others apply would split the state. So a kind that comes
 * with a later release is proposed only when its {@code Feature} is enabled.
 *
 * @param <Q> type of the request
 * @param <A> what its caller gets
 * @param code its number in the log, 1 to {@value #CODE_MAX}: never given twice, never changed
 * @param name as it is called in measurements
 * @param parser of the request
 * @param answer parser of the answer, for whoever sends a request again; empty if the answer is read from the history
 * @param textless whether no request has a text. In others the log may have another text than the caller gave, who can be
 *     within this process: half a surrogate pair has no wire form
 */
public record Operation<Q extends MessageLite, A>(
        int code, String name, Parser<Q> parser, Optional<Parser<? extends MessageLite>> answer, boolean textless) {
    /** Largest code. */
    public static final int CODE_MAX = Byte.MAX_VALUE;

    public Operation {
        if (code < 1 || code > CODE_MAX) {
            throw new IllegalArgumentException("operation " + name + " has the invalid code " + code);
        }
    }

    public Operation(int code, String name, Parser<Q> parser) {
        this(code, name, parser, Optional.empty(), false);
    }

    /** The same, with answers that are messages. */
    public <M extends MessageLite> Operation<Q, M> answeredBy(Parser<M> newAnswer) {
        return new Operation<>(code, name, parser, Optional.of(newAnswer), textless);
    }

    /** The same, with requests that have no texts, so that whoever has one parsed need not parse it again. */
    Operation<Q, A> withoutTexts() {
        return new Operation<>(code, name, parser, answer, true);
    }

    /** Reads a request as it stands in the log. */
    public Q parse(ByteString request) throws InvalidProtocolBufferException {
        return parser.parseFrom(request);
    }

    @Override
    public String toString() {
        return name;
    }
}
