package io.kvorum.server.peers;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.server.bootstrap.FounderCheck;
import io.kvorum.server.bootstrap.SystemNameService;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.server.runtime.OpenResources;
import io.kvorum.server.runtime.ThreadedNodeRuntime;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code kvorum await-founders}: waits until {@link FounderCheck} succeeds. Meanwhile it listens on the peer port and reports a
 * cluster in which no member has started, so that members without data can confirm each other. The Helm chart runs it before a restore.
 */
public final class FounderBarrier {
    /** The name of the command. */
    public static final String COMMAND = "await-founders";

    private static final Logger LOG = LoggerFactory.getLogger(FounderBarrier.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private FounderBarrier() {}

    /**
     * Blocks, without a timeout, until all other founding members have confirmed that this one has never run.
     *
     * @throws ComponentException if it has run, or if the peer port cannot be opened
     */
    public static void await(Configuration configuration) {
        Path directory = Path.of(configuration.dataDirectory());
        try (OpenResources resources = new OpenResources();
                PeerInquiry inquiry = new PeerInquiry(configuration, directory)) {
            FounderCheck check = new FounderCheck(configuration, new SystemNameService(), inquiry);
            PeerParts.of(configuration).ifPresent(parts -> listen(parts, check, directory, resources));
            List<String> reported = List.of();
            for (List<String> missing = check.poll(); !missing.isEmpty(); missing = check.poll()) {
                if (!missing.equals(reported)) {
                    LOG.atInfo().addKeyValue("peer-urls", missing).log("waiting for the other founding members");
                    reported = missing;
                }
                Thread.sleep(POLL_INTERVAL.toMillis());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ComponentException("interrupted while waiting for the other founding members", interrupted);
        }
    }

    private static void listen(PeerParts parts, FounderCheck check, Path directory, OpenResources resources) {
        NodeIdentity identity = new NodeIdentity(
                check.clusterId(),
                check.memberId(),
                parts.configuration().parts().consensus().name(),
                NodeIdentity.NO_LOG,
                parts.configuration().parts().storage().name(),
                NodeIdentity.Stage.BEGUN);
        List<Member> founders = check.founders().stream()
                .map(founder -> Member.newBuilder()
                        .setID(founder.id().value())
                        .addAllPeerURLs(founder.peerUrls())
                        .build())
                .toList();
        Bytes response = MembersProtocol.encode(
                new MembersProtocol.Members(check.clusterId(), check.memberId(), founders, List.of()));
        ThreadedNodeRuntime runtime = resources.opened("runtime", new ThreadedNodeRuntime(directory, 1));
        PeerTransport transport = resources.opened("peer transport", parts.create(runtime, identity));
        transport.channel(MembersProtocol.MEMBERS_CHANNEL).receive(new FixedResponse(response));
        parts.part().run(transport::start);
    }

    private record FixedResponse(Bytes response) implements PeerReceiver {
        @Override
        public void onMessage(MemberId from, Bytes message) {
            // This channel carries only calls.
        }

        @Override
        public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
            return CompletableFuture.completedFuture(response);
        }
    }
}
