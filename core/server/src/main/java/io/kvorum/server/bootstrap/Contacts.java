package io.kvorum.server.bootstrap;

import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.Founders;
import io.kvorum.engine.join.LocalData;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.JoinOptions;
import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.spi.ComponentException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Uses the settings to determine where a member without usable data looks for its cluster. Both methods block for DNS lookups. */
public final class Contacts {

    private Contacts() {}

    /**
     * For a process without data.
     *
     * @param hasRun whether the directory has held a member, which may have moved since {@code --initial-cluster} was written
     */
    public static Application application(Configuration configuration, NameService names, boolean hasRun) {
        JoinOptions options = JoinOptions.of(configuration);
        String name = configuration.get(MemberSettings.NAME);
        List<String> own =
                configuration.get(ClusterSettings.INITIAL_ADVERTISE_PEER_URLS).urls();
        List<String> others = new ArrayList<>(options.joinUrls());
        boolean joins = !others.isEmpty();
        if (!joins && !hasRun) {
            configuration.requireAbleToFound();
        }
        Optional<Founders> founders = Optional.empty();
        if (!joins
                || !configuration.get(ClusterSettings.INITIAL_CLUSTER).isEmpty()
                || !configuration.get(ClusterSettings.DISCOVERY_SRV).isEmpty()) {
            InitialCluster listed = FirstStart.listed(configuration, names);
            listed.requireDistinctUrls("initial cluster");
            others.addAll(listed.urlsOfOthers(name));
            // A member that is listed at another address may have moved. Only the other members can tell.
            boolean mayHaveMoved = hasRun || listed.urlsByName().containsKey(name);
            if (isListed(listed, name, own, names, mayHaveMoved || joins)) {
                own = listed.require(name);
                founders = Optional.of(listed.founders(name, configuration.get(ClusterSettings.INITIAL_CLUSTER_TOKEN)));
            }
        }
        others.removeAll(own);
        return new Application(
                name,
                own,
                founders,
                others,
                options.autoRejoin(),
                joins,
                configuration.get(ClusterSettings.INITIAL_CLUSTER_STATE).equals("existing"),
                options.policy().secret(),
                new LocalData.Empty());
    }

    /** For a founder that is about to be restored from a snapshot. */
    public static Application beforeRestore(Configuration configuration, NameService names) {
        Founders founders = FirstStart.restored(configuration, names);
        return new Application(
                configuration.get(MemberSettings.NAME),
                founders.membership().find(founders.ownId()).orElseThrow().peerUrls(),
                Optional.of(founders),
                List.of(),
                false,
                false,
                false,
                Optional.empty(),
                new LocalData.ToBeRestored());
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
