package io.kvorum.api;

/**
 * The memory of one call, a share of what the server lends all calls together. A service takes what an answer needs
 * before it collects the answer; the transport gives everything back when the answer has left or the client has gone.
 * Any thread; nothing blocks. Transports have one ready-made in {@code io.kvorum.spi.client.BudgetedCallMemory}.
 */
public interface CallMemory {
    /** Of a caller that bounds itself. */
    CallMemory UNBOUNDED = new CallMemory() {
        @Override
        public boolean take(long bytes) {
            return true;
        }

        @Override
        public long largest() {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean takeLater(long bytes, Runnable granted) {
            granted.run();
            return true;
        }

        @Override
        public void give(long bytes) {}
    };

    /** Takes more; false if there is no room now, and nothing was taken. */
    boolean take(long bytes);

    /** The most that one call can have. It shrinks while the server needs a part of the memory for its state. */
    long largest();

    /**
     * Takes more as soon as there is room, in turn with other calls. Who waits keeps nothing meanwhile: calls that wait for
     * one another's memory would wait for ever.
     *
     * @param granted runs once when the memory is taken, on any thread; it only wakes somebody up. If the call has ended by
     *     then it may not run at all
     * @return false if so much can never be had or too many wait; {@code granted} will not run then
     */
    boolean takeLater(long bytes, Runnable granted);

    /** Gives a part back before the call ends. */
    void give(long bytes);
}
