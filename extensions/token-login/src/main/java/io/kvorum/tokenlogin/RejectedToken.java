package io.kvorum.tokenlogin;

/** A token is invalid. An expected result, so it has no stack trace. */
final class RejectedToken extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Rejection reason;

    RejectedToken(Rejection reason) {
        super(reason.explanation(), null, false, false);
        this.reason = reason;
    }

    Rejection reason() {
        return reason;
    }
}
