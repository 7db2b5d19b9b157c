package io.kvorum.engine.component;

import io.kvorum.engine.divergence.Divergence;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** All components of a member, notified in the order in which they were added. */
public final class Components implements Component {
    private final List<Component> all = new ArrayList<>();

    /** Appends components. Call it before the member starts. */
    public void add(Component... more) {
        all.addAll(List.of(more));
    }

    @Override
    public void onApplied(List<RevisionChanges> changes) {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).onApplied(changes);
        }
    }

    @Override
    public void onMembershipApplied(Bytes context) {
        all.forEach(component -> component.onMembershipApplied(context));
    }

    @Override
    public CompletableFuture<?> beforeRemoval(long revision, BooleanSupplier awaited) {
        return CompletableFuture.allOf(all.stream()
                .map(component -> component.beforeRemoval(revision, awaited))
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void onCompacted() {
        all.forEach(Component::onCompacted);
    }

    @Override
    public void onReset() {
        all.forEach(Component::onReset);
    }

    @Override
    public void onLeaderChanged(Optional<MemberId> leader) {
        all.forEach(component -> component.onLeaderChanged(leader));
    }

    @Override
    public void onFollowing() {
        all.forEach(Component::onFollowing);
    }

    @Override
    public void onLeading(long term) {
        all.forEach(component -> component.onLeading(term));
    }

    @Override
    public void onDivergence(Divergence divergence) {
        all.forEach(component -> component.onDivergence(divergence));
    }

    @Override
    public void close() {
        all.forEach(Component::close);
    }
}
