package io.kvorum.engine.read;

import io.kvorum.api.CallMemory;
import io.kvorum.engine.PlainCall;
import io.kvorum.spi.runtime.MemoryBudget;
import java.util.concurrent.Executor;

/** A call that takes its memory from a budget and gives nothing back by itself. */
final class FakeCall extends PlainCall implements CallMemory {
    private final MemoryBudget budget;
    boolean cancelled;
    long deadline = NO_DEADLINE;
    long taken;
    Executor home = Runnable::run;

    FakeCall(MemoryBudget budget) {
        this.budget = budget;
    }

    @Override
    public CallMemory memory() {
        return this;
    }

    @Override
    public boolean take(long bytes) {
        boolean room = budget.tryTake(bytes, taken);
        taken += room ? bytes : 0;
        return room;
    }

    @Override
    public long largest() {
        return budget.largest();
    }

    @Override
    public boolean takeLater(long bytes, Runnable granted) {
        return budget.takeLater(bytes, () -> {
            taken += bytes;
            granted.run();
        });
    }

    @Override
    public void give(long bytes) {
        taken -= bytes;
        budget.give(bytes);
    }

    @Override
    public long deadlineNanos() {
        return deadline;
    }

    @Override
    public boolean cancelled() {
        return cancelled;
    }

    @Override
    public Executor homeExecutor() {
        return home;
    }
}
