package io.kvorum.server.hosting;

import io.kvorum.api.CallMemory;
import java.util.concurrent.atomic.AtomicLong;

/** What one inner call has taken from the memory of a stream, which may live much longer. */
final class BorrowedMemory implements CallMemory {
    private final CallMemory stream;
    private final AtomicLong taken = new AtomicLong();

    BorrowedMemory(CallMemory stream) {
        this.stream = stream;
    }

    @Override
    public boolean take(long bytes) {
        boolean granted = stream.take(bytes);
        if (granted) {
            taken.addAndGet(bytes);
        }
        return granted;
    }

    @Override
    public long largest() {
        return stream.largest();
    }

    @Override
    public boolean takeLater(long bytes, Runnable granted) {
        return stream.takeLater(bytes, () -> {
            taken.addAndGet(bytes);
            granted.run();
        });
    }

    @Override
    public void give(long bytes) {
        taken.addAndGet(-bytes);
        stream.give(bytes);
    }

    void giveAll() {
        stream.give(taken.getAndSet(0));
    }
}
