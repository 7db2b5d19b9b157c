package io.kvorum.engine.config;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.spi.consensus.Consensus;
import java.util.Optional;

/** Why a member only follows its log, as a standby does. */
public record ReadOnly(String reason) {
    /** Empty for an ordinary member. */
    public static Optional<ReadOnly> of(Consensus consensus) {
        return consensus.readOnlyReason().map(ReadOnly::new);
    }

    /** The error for a request that needs the cluster. */
    public KvorumException refusal() {
        return KvorumException.withText(StatusCode.FAILED_PRECONDITION, reason, Retry.NEVER);
    }
}
