package io.kvorum.engine;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.state.cluster.ClusterState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Answers members only. The transport lets in whoever says that he is of this cluster, as its membership may be older than he
 * is; a leader's is not, and nobody else has an answer. One that leads since a moment ago is asked again. Any thread.
 */
record MembersOnly(PeerReceiver receiver, ClusterState cluster) implements PeerReceiver {
    @Override
    public void onMessage(MemberId from, Bytes message) {
        if (isMember(from)) {
            receiver.onMessage(from, message);
        }
    }

    @Override
    public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
        return from.filter(this::isMember).isPresent()
                ? receiver.onCall(from, request)
                : CompletableFuture.failedFuture(
                        new IllegalArgumentException("only cluster members may send this request"));
    }

    @Override
    public CompletionStage<SnapshotSink> onSnapshot(MemberId from, Bytes head) {
        return receiver.onSnapshot(from, head);
    }

    @Override
    public void onPeerGone(MemberId member) {
        receiver.onPeerGone(member);
    }

    private boolean isMember(MemberId id) {
        return cluster.view().find(id).isPresent();
    }
}
