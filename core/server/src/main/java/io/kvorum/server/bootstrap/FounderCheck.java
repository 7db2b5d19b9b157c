package io.kvorum.server.bootstrap;

import io.kvorum.server.bootstrap.RunningCluster.KnownMember;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects a confirmation from every other founding member that this member has never run. A normal first start is less strict: it
 * goes ahead if no member responds. That is not enough before an automatic restore, which would bring old data back under a member ID
 * that has voted and acknowledged writes since.
 */
public final class FounderCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final String name;
    private final FoundingCluster cluster;
    private final ClusterInquiry inquiry;
    private final List<Member> unconfirmed;

    /** Resolves the initial cluster; blocks for DNS. */
    public FounderCheck(Configuration configuration, NameService names, ClusterInquiry inquiry) {
        this.name = configuration.get(MemberSettings.NAME);
        this.cluster = new FirstStart(configuration, names, inquiry).restore();
        this.inquiry = inquiry;
        this.unconfirmed = new ArrayList<>(founders());
        unconfirmed.removeIf(member -> member.id().equals(cluster.ownId()));
    }

    public long clusterId() {
        return cluster.clusterId();
    }

    public MemberId memberId() {
        return cluster.ownId();
    }

    /** All founding members, including this one. */
    public List<Member> founders() {
        return cluster.membership().members();
    }

    /**
     * Asks each member that has not confirmed yet. Blocks.
     *
     * @return the peer URLs of the members that still have not responded; empty when all have confirmed
     * @throws ComponentException if a member knows that this one has run, or belongs to a cluster without it
     */
    public List<String> poll() {
        unconfirmed.removeIf(this::confirms);
        return unconfirmed.stream()
                .flatMap(member -> member.peerUrls().stream())
                .toList();
    }

    private boolean confirms(Member other) {
        List<RunningCluster> responses = inquiry.askMembers(other.peerUrls(), TIMEOUT);
        responses.forEach(this::requireNeverStarted);
        return !responses.isEmpty();
    }

    private void requireNeverStarted(RunningCluster running) {
        KnownMember self = running.find(cluster.ownId())
                .orElseThrow(() -> new ComponentException("the other members already form a cluster without " + name
                        + "; add it with \"kvorumctl member add\" and start it with --initial-cluster-state=existing"));
        if (self.started()) {
            throw new ComponentException("member " + name + " has already run in this cluster and must not return with"
                    + " old or no data; replace it with \"kvorumctl member remove " + self.id() + "\" and \"kvorumctl"
                    + " member add\", then start it with --initial-cluster-state=existing");
        }
    }
}
