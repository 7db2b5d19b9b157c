package io.kvorum.engine.progress;

/** Counts the ticks for which one stage has had work and finished none. Ticks, unlike a clock, stand still while the process is paused. */
final class Stage {
    private final int stalledTicks;
    private long lastFinished;
    private boolean hadWork;
    private volatile int waitingTicks;

    Stage(int stalledTicks) {
        this.stalledTicks = stalledTicks;
    }

    /** One thread. */
    void tick(long begun, long finished) {
        int before = waitingTicks;
        waitingTicks = hadWork && begun > finished && finished == lastFinished ? before + 1 : 0;
        hadWork = begun > finished;
        lastFinished = finished;
    }

    int waitingTicks() {
        return waitingTicks;
    }

    boolean isStalled() {
        return waitingTicks >= stalledTicks;
    }

    boolean isSlow() {
        return waitingTicks >= stalledTicks / 2;
    }
}
