package io.kvorum.engine.read;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Whether a member that starts has applied what the cluster acknowledged before. Until then each answer would wait for that, and
 * clients are better off with the others (R394).
 */
public final class CaughtUp {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final NodeRuntime runtime;
    private final Lane lane;
    private final ReadGate gate;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    private CaughtUp(NodeRuntime runtime, Lane lane, ReadGate gate) {
        this.runtime = runtime;
        this.lane = lane;
        this.gate = gate;
    }

    /** Completes when it has; never if the member stops before. */
    public static CompletionStage<Void> await(NodeRuntime runtime, Lane lane, ReadGate gate) {
        CaughtUp caughtUp = new CaughtUp(runtime, lane, gate);
        caughtUp.ask();
        return caughtUp.done;
    }

    private void ask() {
        gate.enter(() -> done.complete(null), this::askAgain);
    }

    /** The leader may be changing, or there is more to apply than a read waits for. */
    private void askAgain(KvorumException refusal) {
        if (!refusal.code().equals(Optional.of(ErrorCode.STOPPED))) {
            runtime.schedule(lane, RETRY_INTERVAL, this::ask);
        }
    }
}
