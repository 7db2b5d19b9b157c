package io.kvorum.engine.cluster;

import com.google.protobuf.StringValue;
import io.kvorum.api.etcdserverpb.DowngradeRequest;
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.component.Component;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.cluster.ClusterView;
import io.kvorum.state.cluster.ReleaseVersion;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lets the leader decide which version all members speak: the lowest of theirs (R286). The first decision is made by the
 * members that answer, so that a cluster whose last member is late has a version; raising it takes the word of all. So does
 * lowering it for a downgrade, which is over when all members are of the release that it leads to (R319).
 *
 * <p>Apply lane.
 */
public final class VersionDecision implements Component {
    /** Why a member stops that is older than what the cluster agreed upon (C69). */
    public static final String TOO_OLD = "invalid downgrade; server version is lower than determined cluster version";

    private static final Duration FIRST_INTERVAL = Duration.ofMillis(500);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);

    private final EngineConfig config;
    private final NodeRuntime runtime;
    private final Lane lane;
    private final ClusterState cluster;
    private final PeerChannel channel;
    private final Proposals proposals;
    private final ReleaseVersion own;

    /** The term in which this member leads, or 0. */
    private long leadingTerm;

    /** What was looked at last. */
    private ClusterView checked = ClusterView.EMPTY;

    /** Number of the present row of rounds; an older one ends with its next round. */
    private long row;

    public VersionDecision(
            EngineConfig config,
            NodeRuntime runtime,
            Lane lane,
            ClusterState cluster,
            PeerTransport peers,
            Proposals proposals) {
        this.config = config;
        this.runtime = runtime;
        this.lane = lane;
        this.cluster = cluster;
        this.channel = peers.channel(MembersProtocol.VERSION_CHANNEL);
        this.proposals = proposals;
        this.own = ReleaseVersion.parse(config.member().serverVersion())
                .orElseThrow(() -> new IllegalArgumentException(
                        "invalid server version: " + config.member().serverVersion()));
    }

    /** A member that is too old for its cluster stops. */
    @Override
    public void onApplied(List<RevisionChanges> changes) {
        ClusterView view = cluster.view();
        if (view == checked) {
            return;
        }
        boolean sameVersions = view.version().equals(checked.version())
                && view.downgradeTarget().equals(checked.downgradeTarget());
        checked = view;
        if (sameVersions) {
            return;
        }
        if (agreed().filter(version -> version.isAbove(own)).isPresent()) {
            runtime.halt(
                    TOO_OLD + " (" + config.member().serverVersion() + " < "
                            + view.version().get() + ")",
                    null);
        } else if (leadingTerm != 0) {
            beginRounds();
        }
    }

    @Override
    public void onLeading(long term) {
        leadingTerm = term;
        beginRounds();
    }

    @Override
    public void onFollowing() {
        leadingTerm = 0;
    }

    private Optional<ReleaseVersion> agreed() {
        return cluster.view().version().flatMap(ReleaseVersion::parse);
    }

    private Optional<ReleaseVersion> downgradeTarget() {
        return cluster.view().downgradeTarget().flatMap(ReleaseVersion::parse);
    }

    private void beginRounds() {
        row++;
        beginRound(leadingTerm, row);
    }

    private void beginRound(long term, long ofRow) {
        if (term != leadingTerm || ofRow != row) {
            return;
        }
        Optional<ReleaseVersion> agreed = agreed();
        boolean downgrading = downgradeTarget().isPresent();
        if (!downgrading && agreed.filter(version -> !own.isAbove(version)).isPresent()) {
            // It cannot be raised above this member's own; another look follows a change, or the next leader.
            return;
        }
        Round round = new Round(term);
        List<MemberId> others = cluster.view().members().stream()
                .map(member -> new MemberId(member.getID()))
                .filter(id -> !id.equals(config.member().id()))
                .toList();
        round.awaited = others.size();
        if (others.isEmpty()) {
            round.decide();
        }
        for (MemberId other : others) {
            channel.call(
                            new PeerTarget.Known(other),
                            MembersProtocol.REQUEST,
                            config.timing().peerTimeout(CALL_TIMEOUT))
                    .whenComplete((answer, failure) ->
                            runtime.schedule(lane, Duration.ZERO, () -> round.take(failure == null ? answer : null)));
        }
        Duration pause = downgrading ? config.upkeep().downgradeCheckInterval() : INTERVAL;
        runtime.schedule(lane, agreed.isEmpty() ? FIRST_INTERVAL : pause, () -> beginRound(term, ofRow));
    }

    /** One question to all. */
    private final class Round {
        private final long term;
        private final List<ReleaseVersion> known = new ArrayList<>(List.of(own));
        private boolean complete = true;
        private int awaited;

        Round(long term) {
            this.term = term;
        }

        /** @param answer null if there was none */
        void take(Bytes answer) {
            Optional<ReleaseVersion> version = answer == null ? Optional.empty() : versionIn(answer);
            version.ifPresentOrElse(known::add, () -> complete = false);
            awaited--;
            if (awaited == 0) {
                decide();
            }
        }

        private Optional<ReleaseVersion> versionIn(Bytes answer) {
            try {
                return ReleaseVersion.parse(
                        MembersProtocol.decodeVersions(answer).server());
            } catch (IllegalArgumentException unreadable) {
                return Optional.empty();
            }
        }

        void decide() {
            if (term != leadingTerm) {
                return;
            }
            ReleaseVersion lowest = own;
            for (ReleaseVersion version : known) {
                lowest = lowest.isAbove(version) ? version : lowest;
            }
            Optional<ReleaseVersion> agreed = agreed();
            Optional<ReleaseVersion> target = downgradeTarget();
            if (agreed.isPresent() && target.isPresent()) {
                downgrade(agreed.get(), target.get(), lowest);
            } else if (agreed.isEmpty() || complete && lowest.isAbove(agreed.get())) {
                propose(lowest);
            }
        }

        /** Who does not answer may run anything, so that nothing is decided without him. */
        private void downgrade(ReleaseVersion agreed, ReleaseVersion target, ReleaseVersion lowest) {
            if (complete && known.stream().allMatch(target::equals)) {
                DowngradeRequest over = DowngradeRequest.newBuilder()
                        .setAction(DowngradeRequest.DowngradeAction.CANCEL)
                        .build();
                proposals.proposeInternal(Operations.DOWNGRADE, over, term);
            } else if (complete && agreed.isAbove(target) && lowest.isNextAbove(target)) {
                propose(target);
            }
        }

        private void propose(ReleaseVersion version) {
            proposals.proposeInternal(Operations.CLUSTER_VERSION, StringValue.of(version.toString()), term);
        }
    }
}
