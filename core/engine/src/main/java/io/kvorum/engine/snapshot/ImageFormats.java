package io.kvorum.engine.snapshot;

import com.google.protobuf.StringValue;
import io.kvorum.engine.async.Completions;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerCallException;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.StorageImages;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Finds out whether another member can load this member's storage images. The request is empty, and the response is the format
 * as a {@link StringValue}. Older releases, and members whose storage has no images, refuse the call. Any thread.
 */
record ImageFormats(StorageImages images, PeerChannel channel, NodeRuntime runtime, Lane lane) implements PeerReceiver {
    static final String CHANNEL = "storage-format";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);
    private static final int ATTEMPTS = 50;

    /** Never fails: a member that does not respond counts as different. */
    CompletionStage<Boolean> isSharedWith(MemberId member) {
        CompletableFuture<Boolean> shared = new CompletableFuture<>();
        ask(member, ATTEMPTS, shared);
        return shared;
    }

    /** A restarted member often answers a heartbeat, and so gets a snapshot, before the connection for calls is up again. */
    private void ask(MemberId member, int attempts, CompletableFuture<Boolean> shared) {
        channel.call(new PeerTarget.Known(member), Bytes.EMPTY, TIMEOUT).whenComplete((response, failure) -> {
            if (failure != null && attempts > 1 && isUnreachable(failure)) {
                runtime.schedule(lane, RETRY_DELAY, () -> ask(member, attempts - 1, shared));
            } else {
                shared.complete(failure == null && response.equals(own()));
            }
        });
    }

    private static boolean isUnreachable(Throwable failure) {
        Throwable cause = Completions.unwrap(failure);
        return cause instanceof PeerCallException call && call.outcome() == PeerCallException.Outcome.UNREACHABLE;
    }

    private Bytes own() {
        return Bytes.wrap(StringValue.of(ImageHeader.formatOf(images)).toByteArray());
    }

    @Override
    public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
        return CompletableFuture.completedFuture(own());
    }

    @Override
    public void onMessage(MemberId from, Bytes message) {
        // This channel has only calls.
    }
}
