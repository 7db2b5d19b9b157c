package io.kvorum.server.bootstrap;

import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.join.Founders;
import io.kvorum.engine.lifecycle.ClusterLookup;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.Release;
import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.plugin.Part;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.ExternalIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The first start of a member: what its settings, DNS, a registry and the other members say about its cluster. */
public final class FirstStart implements ClusterLookup {
    /**
     * For the answers of all members; a port where nobody listens refuses at once. etcd gives a founder one second: on a busy
     * machine he misses the answer that he was here before, founds again, and votes a second time.
     */
    private static final Duration INQUIRY = Duration.ofSeconds(10);

    private final Configuration configuration;
    private final NameService names;
    private final Supplier<ClusterInquiry> inquiries;
    private final String name;
    private final List<String> advertised;

    public FirstStart(Configuration configuration, NameService names, Supplier<ClusterInquiry> inquiries) {
        this.configuration = configuration;
        this.names = names;
        this.inquiries = inquiries;
        this.name = configuration.get(MemberSettings.NAME);
        this.advertised = advertised(configuration);
    }

    /** The new cluster whose members begin with a restored state; none of them has started, so nobody is asked. */
    static Founders restored(Configuration configuration, NameService names) {
        return founders(configuration, names).founders(configuration.get(MemberSettings.NAME), token(configuration));
    }

    @Override
    public boolean expectsExistingCluster() {
        return configuration.get(ClusterSettings.INITIAL_CLUSTER_STATE).equals("existing");
    }

    @Override
    public boolean listsMembers() {
        return Stream.of(
                        ClusterSettings.INITIAL_CLUSTER,
                        ClusterSettings.DISCOVERY_SRV,
                        ClusterSettings.DISCOVERY_ENDPOINTS)
                .anyMatch(key -> !configuration.get(key).isEmpty());
    }

    @Override
    public Optional<ExternalIdentity> identify(boolean mayFound) {
        Part part = configuration.parts().consensus();
        return part.call(
                () -> ((ConsensusFactory) part.factory()).identify(configuration.of(part), advertised, mayFound));
    }

    @Override
    public Founders listedFounders() {
        InitialCluster listed = founders(configuration, names);
        requireTransport(listed);
        return listed.founders(name, token(configuration));
    }

    @Override
    public CompletionStage<List<Members>> askOtherFounders(Founders listed) {
        Part consensus = configuration.parts().consensus();
        if (consensus.call(() -> ((ConsensusFactory) consensus.factory()).allowsSecondLife())) {
            return CompletableFuture.completedFuture(List.of());
        }
        try (ClusterInquiry inquiry = inquiries.get()) {
            return CompletableFuture.completedFuture(inquiry.askMembersIfRunning(listed.urlsOfOthers(), INQUIRY));
        }
    }

    @Override
    public Founders discover(Founders listed) {
        if (!discovers(configuration)) {
            return listed;
        }
        InitialCluster complete = register(listed.ownId());
        complete.require(name);
        requireTransport(complete);
        return complete.founders(name, token(configuration));
    }

    @Override
    public CompletionStage<Added> findCluster() {
        if (discovers(configuration)) {
            throw new ComponentException("discovery URL should not be set when joining existing initial cluster");
        }
        InitialCluster listed = listed(configuration, names);
        listed.require(name);
        listed.requireDistinctUrls("initial cluster");
        requireTransport(listed);
        try (ClusterInquiry inquiry = inquiries.get()) {
            JoinedCluster joined = match(listed, inquiry);
            new VersionCheck(inquiry, Release.ETCD_VERSION).require(joined);
            return CompletableFuture.completedFuture(new Added(joined.cluster(), joined.ownId()));
        }
    }

    /** A member that answers may not have heard of this one yet: then another has. */
    private JoinedCluster match(InitialCluster listed, ClusterInquiry inquiry) {
        ComponentException mismatch = new ComponentException("cannot fetch cluster info from peer urls: could not"
                + " retrieve cluster information from the given URLs");
        for (Members running : inquiry.askMembers(listed.urlsOfOthers(name), INQUIRY)) {
            try {
                return JoinedCluster.of(listed, name, running, names);
            } catch (ComponentException different) {
                mismatch = different;
            }
        }
        throw mismatch;
    }

    private static InitialCluster founders(Configuration configuration, NameService names) {
        configuration.requireAbleToFound();
        InitialCluster listed = listed(configuration, names);
        listed.requireDistinctUrls("initial cluster");
        listed.requireAdvertised(configuration.get(MemberSettings.NAME), advertised(configuration), names);
        return listed;
    }

    private void requireTransport(InitialCluster cluster) {
        int members = cluster.urlsByName().size();
        if (members > 1 && configuration.parts().peerTransport().isEmpty()) {
            throw new ComponentException("the cluster has " + members
                    + " members, but this member has no peer transport; select one with --peer-transport");
        }
    }

    static InitialCluster listed(Configuration configuration, NameService names) {
        String name = configuration.get(MemberSettings.NAME);
        List<String> advertised = advertised(configuration);
        String domain = configuration.get(ClusterSettings.DISCOVERY_SRV);
        if (!domain.isEmpty()) {
            return new ServiceRecords(names, name, advertised)
                    .lookUp(domain, configuration.get(ClusterSettings.DISCOVERY_SRV_NAME));
        }
        return InitialCluster.parse(
                discovers(configuration) ? InitialCluster.entries(name, advertised) : configuration.initialCluster());
    }

    private static List<String> advertised(Configuration configuration) {
        return configuration.get(ClusterSettings.INITIAL_ADVERTISE_PEER_URLS).urls();
    }

    private static boolean discovers(Configuration configuration) {
        return !configuration.get(ClusterSettings.DISCOVERY_ENDPOINTS).isEmpty();
    }

    private static String token(Configuration configuration) {
        return configuration.get(
                discovers(configuration) ? ClusterSettings.DISCOVERY_TOKEN : ClusterSettings.INITIAL_CLUSTER_TOKEN);
    }

    private InitialCluster register(MemberId ownId) {
        try (Registry registry = new GrpcRegistry(configuration)) {
            return new TokenDiscovery(registry, token(configuration), ownId, FirstStart::pause)
                    .join(InitialCluster.entries(name, advertised));
        }
    }

    private static void pause(Duration duration) {
        try {
            Thread.sleep(duration.toMillis());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ComponentException("interrupted while waiting for other members", interrupted);
        }
    }
}
