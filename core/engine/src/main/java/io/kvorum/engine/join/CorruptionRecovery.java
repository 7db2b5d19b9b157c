package io.kvorum.engine.join;

import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.cluster.KnownLeader;
import io.kvorum.engine.corruption.CorruptionChecks;
import io.kvorum.engine.progress.ProgressMonitor;
import io.kvorum.spi.DataLossException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.state.cluster.ClusterView;
import io.kvorum.state.command.Operations;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * With {@code --auto-rejoin}: stops a member that has diverged or that the CORRUPT alarm names, so that it is replaced, and lets the leader clear the alarm of
 * a removed member, or of the whole cluster, once the hashes agree. Runs on the apply lane.
 */
public final class CorruptionRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(CorruptionRecovery.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The member ID of an alarm that names no member. */
    private static final long WHOLE_CLUSTER = 0;

    private final JoinContext context;
    private final KnownLeader leader;
    private final PeerTransport peers;
    private final CorruptionChecks checks;
    private final Proposals proposals;
    private final ProgressMonitor progress;

    public CorruptionRecovery(
            JoinContext context,
            KnownLeader leader,
            PeerTransport peers,
            CorruptionChecks checks,
            Proposals proposals,
            ProgressMonitor progress) {
        this.context = context;
        this.leader = leader;
        this.peers = peers;
        this.checks = checks;
        this.proposals = proposals;
        this.progress = progress;
    }

    /** Call it after the member has caught up, because an alarm in older entries may have been cleared since. Any thread. */
    public void start() {
        if (context.policy().autoRejoin()) {
            checkAfter(Duration.ZERO);
        }
    }

    private void checkAfter(Duration delay) {
        context.runtime().schedule(context.lane(), delay, this::check);
    }

    private void check() {
        ClusterView view = context.cluster().view();
        if (progress.isCorrupt(context.self()) && canBeReplaced(view)) {
            String reason = "this member's data differs from that of the majority";
            context.runtime().halt(reason, new DataLossException(reason));
            return;
        }
        List<MemberId> replaced =
                view.removed().stream().filter(view::isCorrupt).toList();
        boolean learnerCatchesUp = view.members().stream()
                .anyMatch(member -> JoinIds.awaitsPromotion(member) && isConnected(JoinIds.idOf(member)));
        if (replaced.isEmpty() && !hasUnattributedAlarm(view) || !leader.isSelf() || learnerCatchesUp) {
            checkAfter(INTERVAL);
            return;
        }
        checks.agreeing(members -> {
            // A replacement that has not started yet has no hash, and gets a copy of the data that was compared.
            ClusterView now = context.cluster().view();
            boolean agreed = isMajority(now, members);
            if (agreed) {
                replaced.forEach(id -> clearAlarm(id.value(), "the removed member " + id));
            }
            if (hasUnattributedAlarm(now)) {
                // Any voter that did not respond may be the corrupt one.
                agreed = now.voters().stream().map(JoinIds::idOf).allMatch(members::contains);
                if (agreed) {
                    clearAlarm(WHOLE_CLUSTER, "the cluster");
                }
            }
            checkAfter(agreed ? INTERVAL : CorruptionChecks.INTERVAL_AFTER_DISAGREEMENT);
        });
    }

    /** Such an alarm is raised when hashes differ but too few members respond to identify the corrupt one. */
    private static boolean hasUnattributedAlarm(ClusterView view) {
        return view.alarms().stream()
                .anyMatch(alarm -> alarm.getAlarm() == AlarmType.CORRUPT && alarm.getMemberID() == WHOLE_CLUSTER);
    }

    /** Requires a healthy majority without this member; otherwise stopping would only cost the cluster its quorum. */
    private boolean canBeReplaced(ClusterView view) {
        long others = view.voters().stream()
                .map(JoinIds::idOf)
                .filter(id -> !progress.isCorrupt(id) && isConnected(id))
                .count();
        return others > view.voters().size() / 2;
    }

    private boolean isConnected(MemberId id) {
        return peers.peerState(id).filter(PeerState::connected).isPresent();
    }

    private static boolean isMajority(ClusterView view, Set<MemberId> members) {
        return view.voters().stream()
                        .map(JoinIds::idOf)
                        .filter(members::contains)
                        .count()
                > view.voters().size() / 2;
    }

    private void clearAlarm(long memberId, String subject) {
        LOG.info("the members' hashes agree; clearing the CORRUPT alarm of {}", subject);
        proposals.proposeInternal(
                Operations.ALARM,
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(memberId)
                        .setAlarm(AlarmType.CORRUPT)
                        .build(),
                0);
    }
}
