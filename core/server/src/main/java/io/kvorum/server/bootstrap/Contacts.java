package io.kvorum.server.bootstrap;

import io.kvorum.engine.join.Founders;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.JoinOptions;
import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.spi.ComponentException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The addresses that the settings give a member that has to find its cluster.
 *
 * @param own its peer URLs, as the cluster knows them
 * @param others where other members may be
 * @param founders empty if it must not found a cluster
 */
record Contacts(List<String> own, List<String> others, Optional<Founders> founders) {

    /**
     * Blocks for DNS.
     *
     * @param hasRun whether the directory has held a member, which may have moved since {@code --initial-cluster} was written
     */
    static Contacts of(Configuration configuration, NameService names, FirstStart first, boolean hasRun) {
        String name = configuration.get(MemberSettings.NAME);
        List<String> own =
                configuration.get(ClusterSettings.INITIAL_ADVERTISE_PEER_URLS).urls();
        List<String> others = new ArrayList<>(JoinOptions.of(configuration).joinUrls());
        boolean needNotBeListed = hasRun || !others.isEmpty();
        Optional<Founders> founders = Optional.empty();
        if (!configuration.get(ClusterSettings.INITIAL_CLUSTER).isEmpty()
                || !configuration.get(ClusterSettings.DISCOVERY_SRV).isEmpty()) {
            InitialCluster listed = first.listed();
            listed.requireDistinctUrls("initial cluster");
            others.addAll(listed.urlsOfOthers(name));
            if (isListed(listed, name, own, names, needNotBeListed)) {
                own = listed.require(name);
                FoundingCluster cluster =
                        FoundingCluster.of(listed, name, configuration.get(ClusterSettings.INITIAL_CLUSTER_TOKEN));
                founders = Optional.of(new Founders(cluster.clusterId(), cluster.ownId(), cluster.membership()))
                        .filter(unused -> !joinsExisting(configuration));
            }
        }
        others.removeAll(own);
        return new Contacts(own, others, founders);
    }

    static boolean joinsExisting(Configuration configuration) {
        return configuration.get(ClusterSettings.INITIAL_CLUSTER_STATE).equals("existing");
    }

    private static boolean isListed(
            InitialCluster listed, String name, List<String> advertised, NameService names, boolean optional) {
        try {
            listed.requireAdvertised(name, advertised, names);
            return true;
        } catch (ComponentException unlisted) {
            if (optional) {
                return false;
            }
            throw unlisted;
        }
    }
}
