package io.kvorum.engine.snapshot;

import com.google.protobuf.StringValue;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.storage.StorageImages;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Finds out whether another member can load this member's storage images. The request is empty, and the response is the storage's format
 * as a {@link StringValue}. Older releases, and members whose storage has no images, refuse the call. Any thread.
 */
record ImageFormats(StorageImages images, PeerChannel channel) implements PeerReceiver {
    static final String CHANNEL = "storage-format";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Never fails: a member that does not respond counts as different. */
    CompletionStage<Boolean> isSharedWith(MemberId member) {
        return channel.call(new PeerTarget.Known(member), Bytes.EMPTY, TIMEOUT)
                .handle((response, failure) -> failure == null && response.equals(own()));
    }

    private Bytes own() {
        return Bytes.wrap(StringValue.of(images.format()).toByteArray());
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
