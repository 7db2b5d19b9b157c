package io.kvorum.engine.join;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerReceiver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Responds only to processes without data. A restored member would take the list for a cluster that began empty, and stop. */
public record BarrierResponse(Bytes response) implements PeerReceiver {
    /** Reports a cluster in which no member has started. */
    public static BarrierResponse of(Founders cluster) {
        List<Member> founders = cluster.membership().members().stream()
                .map(founder -> Member.newBuilder()
                        .setID(founder.id().value())
                        .addAllPeerURLs(founder.peerUrls())
                        .build())
                .toList();
        return new BarrierResponse(MembersProtocol.encode(
                new MembersProtocol.Members(cluster.clusterId(), cluster.ownId(), founders, List.of())));
    }

    @Override
    public void onMessage(MemberId from, Bytes message) {
        // This channel carries only calls.
    }

    @Override
    public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
        return from.isEmpty()
                ? CompletableFuture.completedFuture(response)
                : CompletableFuture.failedFuture(new IllegalStateException("this member is not restored yet"));
    }
}
