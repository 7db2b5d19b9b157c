package io.kvorum.engine;

import io.kvorum.engine.component.Component;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.state.cluster.ClusterState;
import java.util.function.Consumer;

/** Tells the node who the members are, whenever they change. */
final class MembershipNews implements Component {
    private final ClusterState cluster;
    private Consumer<Membership> listener = membership -> {};

    MembershipNews(ClusterState cluster) {
        this.cluster = cluster;
    }

    /** Names one who hears of the members now and from now on. Once, before the member starts. */
    void tell(Consumer<Membership> newListener) {
        listener = newListener;
        listener.accept(cluster.membership());
    }

    @Override
    public void onMembershipApplied(Bytes context) {
        listener.accept(cluster.membership());
    }

    @Override
    public void onReset() {
        listener.accept(cluster.membership());
    }
}
