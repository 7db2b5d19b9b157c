package io.kvorum.engine.watch.delivery;

import io.kvorum.spi.runtime.MemoryBudget;

/**
 * The bound of what all streams together have on the way to their sinks. A share of its own, so that events which wait for
 * a client never keep from it the memory that the transport needs to send them. Any thread.
 */
public final class WatchMemory {
    private final MemoryBudget budget;
    private final Runnable onRoom;
    private volatile boolean awaited;

    /** @param onRoom wakes the watch lane when half of it is free again after {@link #awaitRoom} */
    public WatchMemory(long bytesMax, Runnable onRoom) {
        this.budget = new MemoryBudget(bytesMax);
        this.onRoom = onRoom;
    }

    /**
     * Watch lane: takes memory if there is room. While half is free there always is, whatever the length, so that who was
     * woken gets on.
     *
     * @param has what the same stream has under way
     */
    boolean take(long bytes, long has) {
        if (isHalfFree()) {
            budget.takeAnyway(bytes);
            return true;
        }
        return budget.tryTake(bytes, has);
    }

    /** Charges memory that is already in use. */
    void takeAnyway(long bytes) {
        budget.takeAnyway(bytes);
    }

    private boolean isHalfFree() {
        return budget.taken() <= budget.bytesMax() / 2;
    }

    void give(long bytes) {
        budget.give(bytes);
        wake();
    }

    /** Watch lane: somebody waits; the call comes at once if there is room already. */
    public void awaitRoom() {
        awaited = true;
        wake();
    }

    /** Whether the call has not come yet. */
    public boolean isAwaited() {
        return awaited;
    }

    private void wake() {
        if (awaited && isHalfFree()) {
            awaited = false;
            onRoom.run();
        }
    }
}
