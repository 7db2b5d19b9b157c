package io.kvorum.replication.log;

/** Counts for how long nothing has become durable although something waits for it. */
public final class LogStall {
    private final StorePipeline pipeline;
    private final int limit;
    private long storedSequence;
    private int ticks;

    /** @param limit number of ticks that are too long */
    public LogStall(StorePipeline pipeline, int limit) {
        this.pipeline = pipeline;
        this.limit = limit;
    }

    /** One tick; true when it has lasted too long. */
    public boolean tick() {
        boolean waits = pipeline.unstoredSequence() != 0;
        if (waits && pipeline.storedSequence() == storedSequence) {
            ticks++;
        } else {
            storedSequence = pipeline.storedSequence();
            ticks = 0;
        }
        return ticks >= limit;
    }

    /** How long the current stall has lasted. */
    public int ticks() {
        return ticks;
    }
}
