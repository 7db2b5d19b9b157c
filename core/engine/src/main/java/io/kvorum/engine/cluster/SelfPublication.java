package io.kvorum.engine.cluster;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.component.Component;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.cluster.ClusterView;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Tells the cluster this member's name and client URLs (R283). Proposes again until that has been applied. Apply lane.
 */
public final class SelfPublication implements Component {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final EngineConfig config;
    private final NodeRuntime runtime;
    private final Lane lane;
    private final ClusterState cluster;
    private final KnownLeader leader;
    private final Proposals proposals;
    private final CompletableFuture<Void> published = new CompletableFuture<>();
    private ClusterView lastPublished = ClusterView.EMPTY;
    private boolean retryScheduled;

    public SelfPublication(
            EngineConfig config,
            NodeRuntime runtime,
            Lane lane,
            ClusterState cluster,
            KnownLeader leader,
            Proposals proposals) {
        this.config = config;
        this.runtime = runtime;
        this.lane = lane;
        this.cluster = cluster;
        this.leader = leader;
        this.proposals = proposals;
    }

    /** Completes when the cluster knows this member as started (R394). */
    public CompletionStage<Void> published() {
        return published.minimalCompletionStage();
    }

    @Override
    public void onApplied(List<RevisionChanges> changes) {
        onProgress();
    }

    @Override
    public void onLeaderChanged(Optional<MemberId> newLeader) {
        onProgress();
    }

    private void onProgress() {
        ClusterView view = cluster.view();
        if (view == lastPublished) {
            return;
        }
        Optional<Member> self = view.find(config.member().id());
        if (!leader.isKnown() || self.isEmpty()) {
            return;
        }
        // A member that consensus has dropped and added again has lost its attributes
        if (isWhatWeWant(self.get())
                || published.isDone() && !self.get().getName().isEmpty()) {
            lastPublished = view;
            published.complete(null);
        } else {
            proposeAttributes();
        }
    }

    private boolean isWhatWeWant(Member self) {
        return self.getName().equals(config.member().name())
                && self.getClientURLsList().equals(config.member().clientUrls());
    }

    private void proposeAttributes() {
        if (retryScheduled) {
            return;
        }
        retryScheduled = true;
        runtime.schedule(lane, RETRY_INTERVAL, () -> {
            retryScheduled = false;
            onProgress();
        });
        proposals.proposeInternal(
                Operations.MEMBER_ATTRIBUTES,
                Member.newBuilder()
                        .setID(config.member().id().value())
                        .setName(config.member().name())
                        .addAllClientURLs(config.member().clientUrls())
                        .build(),
                0);
    }
}
