package io.kvorum.replication.driver;

import io.kvorum.replication.outcome.LeaderView;
import io.kvorum.replication.outcome.StepDown;
import io.kvorum.replication.protocol.Protocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator, once each time, when leadership is lost for a reason that wants his attention. Protocol lane. */
final class LeaderWatch {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);
    /** Elections take their time; after so many election timeouts without a leader something is wrong. */
    private static final int PATIENCE_TIMEOUTS = 5;

    /** Members start one after another, so for this many election timeouts a member that is not up yet is no reason to warn. */
    static final int STARTUP_GRACE_TIMEOUTS = 60;

    private final Protocol core;
    private final int ticksMax;
    private final int electionTicks;
    private int ticksWithoutLeader;
    private boolean hadLeader;

    LeaderWatch(Protocol core, int electionTicks) {
        this.core = core;
        this.electionTicks = electionTicks;
        this.ticksMax = PATIENCE_TIMEOUTS * electionTicks;
    }

    void tick() {
        LeaderView view = core.leaderView();
        if (view.leader().isPresent()) {
            if (ticksWithoutLeader >= ticksMax) {
                LOG.info(
                        "member {} is the leader; requests are served again",
                        view.leader().get());
            }
            ticksWithoutLeader = 0;
            hadLeader = true;
            return;
        }
        ticksWithoutLeader++;
        if (core.membership().voters().size() <= 1) {
            return;
        }
        int timeoutsMax = hadLeader ? PATIENCE_TIMEOUTS : STARTUP_GRACE_TIMEOUTS;
        if (ticksWithoutLeader == timeoutsMax * electionTicks) {
            LOG.warn(
                    "no leader for {} election timeouts: a majority of the members {} cannot be reached,"
                            + " and writes fail until it can; start them, or check the network between the peer URLs",
                    timeoutsMax,
                    core.membership().voters());
        } else if (ticksWithoutLeader == ticksMax) {
            LOG.info(
                    "waiting for a majority of the members {} to start and elect a leader",
                    core.membership().voters());
        }
    }

    void steppedDown(StepDown reason) {
        switch (reason) {
            case NO_QUORUM ->
                LOG.warn(
                        "this member stepped down as leader: it has not heard from a majority of the members"
                                + " {} for an election timeout; check that they are running and that the"
                                + " network between them works",
                        core.membership().voters());
            case SLOW_LOG ->
                LOG.warn("this member stepped down as leader: its write-ahead log is stalled,"
                        + " so another member should take over; check the log's disk, or raise"
                        + " --election-timeout");
            case SLOWER_THAN_OTHERS ->
                LOG.warn("this member is transferring leadership: the syncs of its write-ahead log take more than"
                        + " twice as long as those of the other members; check the log's disk");
            case REMOVED -> LOG.info("this member was removed from the cluster and stepped down as leader");
        }
    }
}
