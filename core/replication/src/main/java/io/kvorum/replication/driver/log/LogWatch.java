package io.kvorum.replication.driver.log;

import io.kvorum.replication.outcome.StepDown;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator, once each time, when the disk below the log is full or stalls, and when that is over. Protocol lane. */
public final class LogWatch {
    private static final Logger LOG = LoggerFactory.getLogger(LogWatch.class);

    /** Before the first part of a life is durable the log makes its files: so many election timeouts are no stall then. */
    private static final int FIRST_TIMEOUTS = 10;

    /** A leader that has not stepped down after a stall of so many election timeouts has no faster follower. */
    private static final int LEADER_TIMEOUTS = 5;

    private final int electionTicks;
    private long storedBefore;
    private int ticksWithoutStoring;
    private boolean stallTold;
    private boolean lacksSpace;

    public LogWatch(int electionTicks) {
        this.electionTicks = electionTicks;
    }

    /**
     * One tick.
     *
     * @param given the last part that was given to the log
     * @param stored the last part that is durable
     * @param stepsDown this member leads others, so it may be about to step down and report the stall then
     */
    public void tick(boolean lacksSpaceNow, long given, long stored, boolean stepsDown) {
        space(lacksSpaceNow);
        boolean waits = given > stored && stored == storedBefore;
        storedBefore = stored;
        // A log without space waits for space, which is told already.
        ticksWithoutStoring = waits && !lacksSpaceNow ? ticksWithoutStoring + 1 : 0;
        if (stalled() && !stallTold && (!stepsDown || ticksWithoutStoring >= LEADER_TIMEOUTS * electionTicks)) {
            stallTold = true;
            LOG.warn("the write-ahead log completed no sync for an election timeout: until it does, this"
                    + " member acknowledges no writes and casts no votes; check the log's disk");
        } else if (!waits && stallTold) {
            stallTold = false;
            LOG.info("the write-ahead log is completing syncs again");
        }
    }

    /** A leader gave up, and has said why. */
    public void steppedDown(StepDown reason) {
        stallTold |= reason == StepDown.SLOW_LOG;
    }

    private void space(boolean lacksSpaceNow) {
        if (lacksSpaceNow && !lacksSpace) {
            LOG.warn("the disk of the write-ahead log is nearly full: client writes are rejected while this"
                    + " member is the leader, and leadership is offered to members that have space; free"
                    + " space on that disk, and this member recovers automatically");
        } else if (!lacksSpaceNow && lacksSpace) {
            LOG.info("the disk of the write-ahead log has free space again");
        }
        lacksSpace = lacksSpaceNow;
    }

    public boolean lacksSpace() {
        return lacksSpace;
    }

    public boolean stalled() {
        return ticksWithoutStoring >= (storedBefore == 0 ? FIRST_TIMEOUTS : 1) * electionTicks;
    }
}
