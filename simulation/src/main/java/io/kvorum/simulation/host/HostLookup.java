package io.kvorum.simulation.host;

import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.Founders;
import io.kvorum.engine.lifecycle.ClusterLookup;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ExternalIdentity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The bootstrap settings of a host that starts without {@code --auto-rejoin}.
 *
 * @param askPeers fetches the member lists of the other hosts over the simulated network
 */
public record HostLookup(Application flags, Supplier<CompletionStage<List<Members>>> askPeers)
        implements ClusterLookup {
    @Override
    public boolean expectsExistingCluster() {
        return flags.founders().isEmpty();
    }

    @Override
    public boolean listsMembers() {
        return true;
    }

    @Override
    public Optional<ExternalIdentity> identify(boolean mayFound) {
        return Optional.empty();
    }

    @Override
    public Founders listedFounders() {
        return flags.founders().orElseThrow();
    }

    @Override
    public CompletionStage<List<Members>> askOtherFounders(Founders listed) {
        return askPeers.get();
    }

    @Override
    public Founders discover(Founders listed) {
        return listed;
    }

    @Override
    public CompletionStage<Added> findCluster() {
        return askPeers.get()
                .thenApply(responses -> responses.stream()
                        .flatMap(cluster -> cluster.members().stream()
                                .filter(member -> member.getPeerURLsList().equals(flags.peerUrls())
                                        && member.getClientURLsCount() > 0)
                                .map(member -> new Added(cluster, new MemberId(member.getID()))))
                        .findFirst()
                        .orElseThrow(() -> new ComponentException("no peer lists a member at " + flags.peerUrls())));
    }
}
