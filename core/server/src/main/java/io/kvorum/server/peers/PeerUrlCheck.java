package io.kvorum.server.peers;

import io.kvorum.engine.cluster.MemberIds;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.UrlList;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.origin.Origin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns if a restarted member's flags name other members or peer URLs than its stored membership, which they do not change. */
public record PeerUrlCheck(Configuration configuration, NodeIdentity identity, Supplier<Membership> membership) {
    private static final Logger LOG = LoggerFactory.getLogger(PeerUrlCheck.class);

    /** The stored membership may be outdated until the member has caught up, but without a quorum it never does. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

    /** Compares once: when the member is ready, or after the timeout. */
    public void start(NodeRuntime runtime, Lane lane, CompletionStage<Void> ready) {
        CompletableFuture<Void> due = new CompletableFuture<>();
        due.thenRun(this::compare);
        ready.thenRun(() -> due.complete(null));
        runtime.schedule(lane, CATCH_UP_TIMEOUT, () -> due.complete(null));
    }

    private void compare() {
        UrlList flag = configuration.get(ClusterSettings.INITIAL_ADVERTISE_PEER_URLS);
        MemberId self = identity.memberId();
        if (listsSeveralMembers() && hasAlwaysBeenAlone()) {
            LOG.warn(
                    "--initial-cluster is ignored because this member already has data: it has run alone, and remains a"
                            + " cluster of one. To found the listed cluster without this data, stop all listed members, move {}"
                            + " away on each (and --wal-dir, if set), and start them. To keep this member's data, stop the others"
                            + " and move only their data away, run \"kvorumctl member update {} --peer-urls={}\" here, and add them"
                            + " one at a time with \"kvorumctl member add\" and the settings that it prints",
                    Path.of(configuration.dataDirectory(), "member"),
                    self,
                    String.join(",", flag.urls()));
            return;
        }
        if (ClusterSettings.INITIAL_ADVERTISE_PEER_URLS.defaultValue().equals(Optional.of(flag))) {
            return; // a restart does not need the flag
        }
        List<String> advertised = flag.urls();
        membership.get().find(self).ifPresent(member -> {
            if (!Set.copyOf(advertised).equals(Set.copyOf(member.peerUrls()))) {
                LOG.warn(
                        "--initial-advertise-peer-urls={} differs from this member's stored peer URLs, {}, to which the"
                                + " other members connect; the flag does not change them. If the cluster has a quorum, run"
                                + " \"kvorumctl member update {} --peer-urls={}\" or correct the flag. Otherwise follow"
                                + " 'Changing addresses' in docs/cluster.md",
                        String.join(",", advertised),
                        String.join(",", member.peerUrls()),
                        self,
                        String.join(",", advertised));
            }
        });
    }

    /** A restart does not validate the list, so this accepts any text. */
    private boolean listsSeveralMembers() {
        String[] entries = configuration.get(ClusterSettings.INITIAL_CLUSTER).split(",");
        return Stream.of(entries)
                        .filter(entry -> entry.contains("="))
                        .map(entry -> entry.substring(0, entry.indexOf('=')).strip())
                        .distinct()
                        .count()
                > 1;
    }

    /** In a cluster whose membership has changed, an outdated list is normal. */
    private boolean hasAlwaysBeenAlone() {
        Membership stored = membership.get();
        return identity.clusterId() == MemberIds.cluster(List.of(identity.memberId()))
                && stored.members().size() == 1
                && Origin.excludedFrom(stored.removed()).isEmpty();
    }
}
