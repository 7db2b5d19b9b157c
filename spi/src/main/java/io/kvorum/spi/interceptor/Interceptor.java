package io.kvorum.spi.interceptor;

/** Decides whether a client call reaches its service. One instance serves all calls of a member. */
@FunctionalInterface
public interface Interceptor extends AutoCloseable {
    /**
     * Calls {@link Call#proceed} or {@link Call#refuse}, now or later (INT-1).
     *
     * <p>Runs on the caller's thread, usually an event loop, or on the thread on which the previous interceptor proceeded. It must not
     * block (INT-2) and is called concurrently (INT-3).
     *
     * <p>Throwing a {@code KvorumException} refuses the call with it. Any other exception is logged and fails the call with the status
     * {@code INTERNAL}; the member keeps running. An exception thrown after the decision is only logged.
     */
    void intercept(Call call);

    /** Releases the interceptor's resources when the member stops (INT-6). May block. */
    @Override
    default void close() {}
}
