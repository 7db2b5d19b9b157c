package io.kvorum.transport.grpc;

/**
 * The memory of what a stream was given and its client has not taken. The connection only says whether that is much, and when it has
 * become little; the rest is found out by looking. Any thread.
 */
final class UnsentElements {
    /** So much is in what every call costs. */
    private static final long FREE_BYTES = GrpcCall.CALL_BYTES / 2;

    /** A connection is ready for more while less than this waits. */
    private static final long READY_BYTES = 32 * 1024;

    /** Estimated heap of the buffer objects around a queued element; several times the size of a short one. */
    private static final long OVERHEAD_BYTES = 160;

    /** The length prefix of a gRPC message. */
    private static final long PREFIX_BYTES = 5;

    private static final long LOOK_SECONDS = 1;

    private final GrpcCall<?, ?> call;
    private final Runnable room;
    private long unsent;
    private long shortest = Long.MAX_VALUE;
    private long taken;
    private boolean waiting;
    private boolean looking;

    /** @param room runs on the event loop when there is memory again after {@link #add} has returned false */
    UnsentElements(GrpcCall<?, ?> call, Runnable room) {
        this.call = call;
        this.room = room;
    }

    /** Whether the next element has to wait for memory. */
    synchronized boolean isWaiting() {
        return waiting;
    }

    /** Takes the memory for an element; false if there is none. */
    synchronized boolean add(long encodedBytes) {
        if (waiting) {
            return false;
        }
        long bytes = encodedBytes + OVERHEAD_BYTES;
        // The caller has just seen that the connection is ready.
        unsent = Math.min(unsent, mostWhileReady());
        if (unsent + bytes > FREE_BYTES && call.home.inEventLoop() && !call.arrival.holdsAnswers()) {
            forgetSent();
        }
        // One element that could never have its memory goes when there is the most that can be had.
        long needed = Math.min(unsent + bytes - FREE_BYTES, call.memory.largest() - GrpcCall.METADATA_BYTES_MAX);
        if (needed > taken && !take(needed - taken)) {
            return false;
        }
        unsent += bytes;
        shortest = Math.min(shortest, encodedBytes + PREFIX_BYTES);
        return true;
    }

    /** The most that the queued elements can cost while the connection is ready for more. */
    private long mostWhileReady() {
        return READY_BYTES + (READY_BYTES / shortest + 1) * OVERHEAD_BYTES;
    }

    private void forgetSent() {
        unsent = 0;
        shortest = Long.MAX_VALUE;
    }

    private boolean take(long more) {
        if (call.memory.take(more)) {
            keep(more);
            return true;
        }
        waiting = true;
        // Not on the thread that gives the memory back, which may hold the lock of another stream.
        if (!call.memory.takeLater(more, () -> call.home.execute(() -> granted(more)))) {
            call.schedule(() -> granted(0), LOOK_SECONDS);
        }
        return false;
    }

    /** Event loop. */
    private void granted(long more) {
        synchronized (this) {
            waiting = false;
            keep(more);
        }
        room.run();
    }

    private void keep(long more) {
        taken += more;
        call.memory.await(more);
        if (!looking) {
            looking = true;
            call.schedule(this::look, LOOK_SECONDS);
        }
    }

    private synchronized void look() {
        looking = false;
        settle();
        if (taken != 0) {
            keep(0);
        }
    }

    /** Event loop: gives back what has left. */
    synchronized void settle() {
        if (!call.exchange.isReady()) {
            return;
        }
        if (call.arrival.holdsAnswers()) {
            unsent = Math.min(unsent, mostWhileReady());
        } else {
            forgetSent();
        }
        long left = taken - Math.max(0, unsent - FREE_BYTES);
        if (left > 0) {
            taken -= left;
            call.memory.await(-left);
            call.memory.give(left);
        }
    }
}
