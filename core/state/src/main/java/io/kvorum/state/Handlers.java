package io.kvorum.state;

import io.kvorum.spi.NewerDataException;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.ReplicatedPart;
import java.util.List;

/** Who executes what, by the operation's code. Any thread. */
final class Handlers {
    private final Handler<?, ?>[] byCode = new Handler<?, ?>[Operation.CODE_MAX + 1];

    Handlers(List<? extends ReplicatedPart> parts) {
        for (ReplicatedPart part : parts) {
            for (Handler<?, ?> handler : part.handlers()) {
                int code = handler.operation().code();
                if (byCode[code] != null) {
                    throw new IllegalArgumentException(
                            handler.operation() + " and " + byCode[code].operation() + " have the same code " + code);
                }
                byCode[code] = handler;
            }
        }
    }

    /** @throws NewerDataException if this member has no part that executes it */
    Handler<?, ?> of(Command command) {
        int code = command.operation();
        Handler<?, ?> handler = code > 0 ? byCode[code] : null;
        if (handler == null) {
            throw Command.unknown(Command.FORMAT_VERSION, code);
        }
        return handler;
    }
}
