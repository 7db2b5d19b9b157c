package io.kvorum.engine.progress;

import io.kvorum.engine.divergence.Divergence;
import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * A member's condition at the last tick of its {@link ProgressMonitor}.
 *
 * @param leaderLost whether no leader has been known for two election timeouts (R188)
 * @param stall why this member makes no progress
 * @param lagging whether this member applies no entries although a healthy one does, so that its clients should go there
 * @param mayFindSpace whether leadership can move to a voter whose log has space, if the leader's has none
 * @param peers the other voters, in the order in which they should take over as leader
 * @param divergence whether this member's data differs from that of others
 */
public record Condition(
        boolean leaderLost,
        Optional<String> stall,
        boolean lagging,
        boolean mayFindSpace,
        List<Peer> peers,
        Divergence divergence) {
    public static final Condition INITIAL =
            new Condition(false, Optional.empty(), false, false, List.of(), Divergence.NONE);

    /** How well a voter could lead, best first. */
    public enum Fitness {
        FIT,
        /** It was slow or short of disk space lately. */
        SLOW,
        /** It is disconnected, stalled or diverged, or its log has no space. */
        UNFIT
    }

    /** Another voter. */
    public record Peer(MemberId id, Fitness fitness) {}

    /** The peers with this fitness or a better one, best first. */
    public List<MemberId> successors(Fitness worst) {
        return peers.stream()
                .filter(peer -> peer.fitness().compareTo(worst) <= 0)
                .map(Peer::id)
                .toList();
    }
}
