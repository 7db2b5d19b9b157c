package io.kvorum.engine.call;

import com.google.protobuf.MessageLite;
import io.kvorum.engine.admission.SpaceCheck;

/** Refuses a request that exceeds the quota or is invalid, in this order and whoever sends it (R395). */
public record Validation(SpaceCheck space) implements Filter {
    @Override
    public <Q extends MessageLite, A> void apply(Invocation<Q, A> call) {
        if (space.admit(call.context(), call.route.cost.applyAsLong(call.request()), call.reply())
                && Refusals.passes(() -> call.route.validation.accept(call.request()), call.reply())) {
            call.proceed();
        }
    }
}
