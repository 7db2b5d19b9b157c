package io.kvorum.state.v2.auth;

import io.kvorum.api.v2.AuthAnswer;
import io.kvorum.api.v2.AuthAnswer.Reason;

/** Thrown inside of a change that does not fit. */
final class AuthRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** @param text what follows {@code auth: } (V182) */
    AuthRefusal(Reason reason, String text) {
        super("auth: " + text, null, false, false);
        this.reason = reason;
    }

    AuthAnswer.Refusal toAnswer() {
        return new AuthAnswer.Refusal(reason, getMessage());
    }
}
