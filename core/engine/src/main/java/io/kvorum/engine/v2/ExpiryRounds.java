package io.kvorum.engine.v2;

import io.kvorum.engine.component.Component;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.mvcc.key.RevisionChanges;
import io.kvorum.state.v2.KeysV2Part;
import java.time.Duration;
import java.util.List;

/**
 * Lets the leader end lifetimes, by its clock and through the log (V97). Nothing is proposed while nothing has ended. Apply
 * lane.
 */
public final class ExpiryRounds implements Component {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final NodeRuntime runtime;
    private final Lane lane;
    private final KeysV2Part keys;
    private final Proposer proposer;

    /** The term in which this member leads, or 0. */
    private long term;

    private boolean scheduled;

    /** Brings the end of lifetimes into the log. */
    @FunctionalInterface
    public interface Proposer {
        /**
         * Must not block. Nothing is reported back: what is not gone at the next look is proposed again.
         *
         * @param time wall time in milliseconds at which the lifetimes were over
         * @param term in which this member decided it as the leader (CON-10)
         */
        void propose(long time, long term);
    }

    public ExpiryRounds(NodeRuntime runtime, Lane lane, KeysV2Part keys, Proposer proposer) {
        this.runtime = runtime;
        this.lane = lane;
        this.keys = keys;
        this.proposer = proposer;
    }

    @Override
    public void onLeading(long newTerm) {
        term = newTerm;
        scheduleLook();
    }

    @Override
    public void onFollowing() {
        term = 0;
    }

    /** Lifetimes may have begun. */
    @Override
    public void onApplied(List<RevisionChanges> changes) {
        scheduleLook();
    }

    private void scheduleLook() {
        if (term != 0 && !scheduled && keys.hasLifetimes()) {
            scheduled = true;
            runtime.schedule(lane, INTERVAL, this::look);
        }
    }

    private void look() {
        scheduled = false;
        long now = runtime.clock().wallMilliseconds();
        if (term != 0 && keys.hasEnded(now)) {
            proposer.propose(now, term);
        }
        scheduleLook();
    }
}
