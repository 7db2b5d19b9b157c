package io.kvorum.tck.consensus;

import io.kvorum.tck.sim.SimulatedCrash;
import io.kvorum.tck.sim.disk.DiskObserver;
import io.kvorum.tck.sim.disk.DiskStep;

/** Crashes a member before or after the disk step with the given number. */
record CrashAt(long number, boolean before, Runnable crashMember) implements DiskObserver {
    @Override
    public void before(DiskStep step) {
        if (before) {
            crashIfReached(step);
        }
    }

    @Override
    public void after(DiskStep step) {
        if (!before) {
            crashIfReached(step);
        }
    }

    private void crashIfReached(DiskStep step) {
        if (step.number() == number) {
            crashMember.run();
            throw new SimulatedCrash("at step " + number);
        }
    }
}
