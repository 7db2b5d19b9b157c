package io.kvorum.engine.call;

import io.kvorum.api.CallMemory;
import java.util.concurrent.Executor;

/** A call's memory for a plug-in. Its callbacks go through an executor, because the thread that grants memory is working for another call. */
public record GuardedMemory(CallMemory memory, Executor callbacks) implements CallMemory {
    @Override
    public boolean take(long bytes) {
        return memory.take(bytes);
    }

    @Override
    public long largest() {
        return memory.largest();
    }

    @Override
    public boolean takeLater(long bytes, Runnable granted) {
        return memory.takeLater(bytes, () -> callbacks.execute(granted));
    }

    @Override
    public void give(long bytes) {
        memory.give(bytes);
    }
}
