package io.kvorum.engine.cluster;

import io.kvorum.engine.config.EngineConfig;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.cluster.Feature;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers whoever asks for members and versions, from what is known here; see {@link MembersProtocol}. */
public final class MembersAnswers {
    private MembersAnswers() {}

    /**
     * Makes the two channels of a transport that has not started.
     *
     * @param joins may respond to a non-empty request on the members channel, instead of the member list
     */
    public static void listen(
            PeerTransport peers,
            EngineConfig config,
            ClusterState cluster,
            Function<Bytes, Optional<CompletionStage<Bytes>>> joins) {
        peers.channel(MembersProtocol.MEMBERS_CHANNEL)
                .receive(new Answering(
                        joins,
                        () -> MembersProtocol.encode(new MembersProtocol.Members(
                                config.member().clusterId(),
                                config.member().id(),
                                cluster.view().members(),
                                cluster.view().removed()))));
        peers.channel(MembersProtocol.VERSION_CHANNEL)
                .receive(new Answering(
                        request -> Optional.empty(),
                        () -> MembersProtocol.encode(new MembersProtocol.Versions(
                                config.member().serverVersion(), cluster.view().version(), Feature.supported()))));
    }

    /** One question, one answer; whatever else arrives is nobody's. */
    private record Answering(Function<Bytes, Optional<CompletionStage<Bytes>>> other, Supplier<Bytes> answer)
            implements PeerReceiver {
        @Override
        public void onMessage(MemberId from, Bytes message) {
            // Only calls mean something here.
        }

        @Override
        public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
            return Optional.of(request)
                    .filter(bytes -> !bytes.isEmpty())
                    .flatMap(other)
                    .orElseGet(() -> CompletableFuture.completedFuture(answer.get()));
        }
    }
}
