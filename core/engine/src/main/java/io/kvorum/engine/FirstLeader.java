package io.kvorum.engine;

import io.kvorum.engine.component.Component;
import io.kvorum.spi.MemberId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Completes a future when consensus first reports a leader, which is how a read-only member becomes ready. */
record FirstLeader(CompletableFuture<Void> known) implements Component {
    @Override
    public void onLeaderChanged(Optional<MemberId> leader) {
        if (leader.isPresent()) {
            known.complete(null);
        }
    }
}
