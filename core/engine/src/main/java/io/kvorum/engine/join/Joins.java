package io.kvorum.engine.join;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.engine.component.Component;
import io.kvorum.engine.join.JoinMessage.Declined;
import io.kvorum.engine.join.JoinMessage.Reason;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.state.cluster.ClusterView;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running member's side of automatic joins and replacements. Runs on the apply lane, unless a method says otherwise. */
public final class Joins implements Component {
    private static final Logger LOG = LoggerFactory.getLogger(Joins.class);

    private final JoinContext context;
    private final ReplacementHistory history;
    private final JoinProgress progress;
    private final JoinRequests requests;
    private final Invitations invitations;
    private final CompletableFuture<Void> promoted = new CompletableFuture<>();

    /** Null until the member has caught up, so that replayed replacements do not count as recent. */
    private @Nullable ClusterView previous;

    private boolean warned;

    public Joins(JoinContext context, PeerTransport peers, ReadGate gate) {
        this.context = context;
        this.history = new ReplacementHistory(
                context.runtime().clock(), context.policy().backoff());
        this.progress = new JoinProgress(context);
        JoinCalls calls =
                new JoinCalls(context.runtime(), context.lane(), peers.channel(MembersProtocol.MEMBERS_CHANNEL));
        this.requests = new JoinRequests(context, calls, progress, history);
        this.invitations = new Invitations(context, calls, peers, gate);
        Metrics metrics = context.runtime().metrics();
        metrics.gauge(
                "kvorum_member_joins_in_progress",
                "Number of joining or replacing learners that have not been promoted yet.",
                () -> (double) context.cluster().view().members().stream()
                        .filter(JoinIds::awaitsPromotion)
                        .count());
        metrics.gauge(
                "kvorum_member_recent_replacements",
                "Highest number of automatic replacements of one member in the last hour.",
                history::highestCount);
    }

    /** Call it once, after consensus has started. Any thread. */
    public void start() {
        context.runtime().schedule(context.lane(), Duration.ZERO, invitations::wake);
    }

    /** The member has caught up. Any thread. */
    public void onReady() {
        context.runtime().schedule(context.lane(), Duration.ZERO, () -> {
            previous = context.cluster().view();
            onMembershipChanged();
        });
    }

    /** Completes when the member has caught up and is not a learner that awaits its promotion. Any thread. */
    public CompletionStage<Void> promoted() {
        return promoted.minimalCompletionStage();
    }

    /**
     * Handles a non-empty call on the members channel. Any thread.
     *
     * @return the response, or empty if the caller should respond with the member list
     */
    public Optional<CompletionStage<Bytes>> onCall(Bytes call) {
        JoinMessage message;
        try {
            message = JoinCodec.decodeRequest(call);
        } catch (IllegalArgumentException malformed) {
            return Optional.of(CompletableFuture.failedFuture(malformed));
        }
        if (message instanceof JoinMessage.Invitation invitation) {
            context.lane().offer(() -> invitations.onReceived(invitation));
        }
        if (!(message instanceof JoinMessage.Request request)) {
            return Optional.empty();
        }
        CompletableFuture<JoinMessage> response = new CompletableFuture<>();
        if (!context.lane().offer(() -> requests.handle(request, response::complete))) {
            response.complete(new Declined(Reason.NOT_LEADER, ""));
        }
        return Optional.of(response.thenApply(JoinCodec::encode));
    }

    @Override
    public void onApplied(List<RevisionChanges> changes) {
        if (!warned && context.acceptsUsersAsPeers()) {
            warned = true;
            LOG.warn("the peer port accepts the certificates of clients, which can bypass authentication there;"
                    + " set --peer-cert-allowed-cn or --peer-cert-allowed-hostname, or use a separate peer CA");
        }
    }

    @Override
    public void onMembershipApplied(Bytes changeContext) {
        onMembershipChanged();
    }

    @Override
    public void onReset() {
        onMembershipChanged();
    }

    @Override
    public void onLeading(long term) {
        progress.setLeading(true);
    }

    @Override
    public void onFollowing() {
        progress.setLeading(false);
    }

    private void onMembershipChanged() {
        progress.wake();
        invitations.wake();
        if (previous == null) {
            return;
        }
        ClusterView view = context.cluster().view();
        for (Member member : view.members()) {
            boolean replacement = JoinIds.purposeOf(JoinIds.idOf(member))
                    .filter(purpose -> purpose != JoinIds.Purpose.JOIN)
                    .isPresent();
            if (replacement && previous.find(JoinIds.idOf(member)).isEmpty()) {
                history.record(member.getPeerURLsList());
            }
        }
        previous = view;
        if (view.find(context.self()).filter(JoinIds::awaitsPromotion).isEmpty()) {
            promoted.complete(null);
        }
    }
}
